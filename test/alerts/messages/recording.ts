import { createLimits, type LimitSettings } from '../../../src/checks/framework/limits.ts';
import type { RackState } from '../../../src/demo/state.ts';
import { timing } from '../../../src/model/timing.ts';
import type { Incident } from '../../../src/verdict/incidents/incidents.ts';
import type { Setup } from '../../support/scenarios/setups.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { reportAlertsOf, type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';
import { STEP_SECONDS } from './promtool.ts';

/** All times are in seconds, and 0 is between two scrapes. */
export const timeOfScrape = (step: number): number => STEP_SECONDS * step - 53;

/** `stop` and `start` are those of rackwatch. */
export type Event = readonly [at: number, act: ((state: RackState, demo: WatchedDemo) => void) | 'stop' | 'start'];

export interface Script {
  readonly setup: Setup;
  readonly events: readonly Event[];
  /** Time after the last event. By default, long enough for a late message of an alert with `for: 5m`. */
  readonly aftermath?: number;
  readonly limits?: LimitSettings;
  readonly losesState?: boolean;
}

export interface Scrape {
  readonly step: number;
  readonly at: number;
  /** Undefined while rackwatch is stopped. */
  readonly text: string | undefined;
  /** The red cards of the overview. */
  readonly cards: readonly Incident[];
}

export interface Recording {
  readonly steps: number;
  readonly scrapes: readonly Scrape[];
}

/** Reads are expensive, so they are rarer when the page and the outages have not changed for this long. */
const DENSE_SECONDS = 46;
const RARE_SECONDS = 60;

/** Plays the events on the demo, with the default settings of rackwatch and in simulated time. */
export async function record(script: Script): Promise<Recording> {
  const { losesState, limits, setup } = script;
  const keysOf = (source: string) => ({ min_age: undefined, ...setup[source] });
  const demo = await watchDemo({ only: Object.keys(setup), keysOf, limits, writesStateFile: !losesState });
  try {
    return await new Recorder(demo, script).run();
  } finally {
    await demo.close();
  }
}

class Recorder {
  readonly #demo: WatchedDemo;
  readonly #script: Script;
  readonly #queue: Event[];
  readonly #scrapes: Scrape[] = [];
  readonly #startMs = Date.now();
  #isRunning = true;
  #changedAt = timeOfScrape(0);

  constructor(demo: WatchedDemo, script: Script) {
    this.#demo = demo;
    this.#script = script;
    this.#queue = script.events.toSorted(([a], [b]) => a - b);
  }

  async run(): Promise<Recording> {
    const end = (this.#queue.at(-1)?.[0] ?? 0) + (this.#script.aftermath ?? 480);
    let step = 0;
    for (; timeOfScrape(step) <= end; step++) {
      const at = timeOfScrape(step);
      await this.#actUntil(at);
      if (this.#isOver(at)) continue;
      await this.#passTo(at);
      if (this.#isDue(at)) await this.#scrape(step, at);
      else if (this.#isRunning && this.#script.setup['probes']) await this.#demo.read(['probes']);
    }
    return { steps: step, scrapes: this.#scrapes };
  }

  async #actUntil(at: number): Promise<void> {
    const count = this.#queue.filter(([seconds]) => seconds <= at).length;
    for (const [seconds, act] of this.#queue.splice(0, count)) {
      await this.#passTo(seconds);
      this.#changedAt = seconds;
      if (typeof act === 'function') act(this.#demo.state, this.#demo);
      else await this.#demo[act]();
      if (typeof act === 'string') this.#isRunning = act === 'start';
    }
  }

  /** In short steps while probes run, which a long one would let time out. */
  async #passTo(seconds: number): Promise<void> {
    const atMs = this.#startMs + 1000 * (seconds - timeOfScrape(0));
    for (const stepMs of [500, 1000, 2000, 4000]) await passTimeTo(Math.min(atMs, Date.now() + stepMs));
    await passTimeTo(atMs);
  }

  #isDue(at: number): boolean {
    const last = this.#scrapes.at(-1);
    if (!last || at - this.#changedAt <= DENSE_SECONDS || at - last.at >= RARE_SECONDS) return true;
    return last.text !== undefined && this.#mayChangeAlerts(last.text, 1000 * (at - last.at));
  }

  /** Whether an alert is about to begin or end, which a rare read would delay. */
  #mayChangeAlerts(lastText: string, elapsedMs: number): boolean {
    const { active = [], firing = [] } = reportAlertsOf(this.#demo.app) ?? {};
    const limits = createLimits(this.#script.limits ?? {});
    const isAboutToFire = ({ fault, inhibitedBy, inhibitionLeftMs, pendingMs }: (typeof active)[number]) =>
      inhibitedBy
        ? inhibitionLeftMs < timing.alert.keepInhibited
        : pendingMs + elapsedMs >= limits.delayMsOf(fault.name);
    return (
      firing.length !== (lastText.match(/^rackwatch_alert_firing_/gm)?.length ?? 0) ||
      firing.some(({ endedAtMs }) => endedAtMs !== undefined) ||
      active.some((alert) => alert.phase === 'pending' && isAboutToFire(alert))
    );
  }

  #isOver(at: number): boolean {
    const isCalm = !/^rackwatch_(finding|alert|alert_firing_\w+)\{/m.test(this.#scrapes.at(-1)?.text ?? '');
    return isCalm && this.#queue.length === 0 && at - this.#changedAt > DENSE_SECONDS;
  }

  async #scrape(step: number, at: number): Promise<void> {
    const last = this.#scrapes.at(-1);
    const text = this.#isRunning ? await this.#demo.render() : undefined;
    const shown = text ? this.#demo.app.evaluator.records.latest?.verdict.groups : last?.cards;
    const cards = shown?.filter(({ state }) => state === 'broken') ?? [];
    const findingsIn = (metrics = '') =>
      metrics
        .match(/^rackwatch_finding\{.*/gm)
        ?.sort()
        .join();
    if (findingsIn(text) !== findingsIn(last?.text)) this.#changedAt = at;
    this.#scrapes.push({ step, at, text, cards });
  }
}
