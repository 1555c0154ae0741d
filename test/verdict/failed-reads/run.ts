import { members } from '../../../src/demo/rack.ts';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { preparePreflight } from '../../../src/preflight/preflight.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';
import { identityOf, type Observation, type Phase, prepareLaws } from './laws.ts';
import { type Disturbance, interceptRequests, type Requests } from './requests.ts';

/** Longer than the timeouts and the caches of a minute. Two intervals are within `stale_after`, and three are not. */
const INTERVAL_MS = 65_000;

/** Longer than the caches of five minutes. */
const ROUND_MS = 5 * INTERVAL_MS;

/** A rackwatch on the demo, in which the requests of one source can be disturbed. */
export class Run {
  readonly #demo: WatchedDemo;
  readonly #requests: Requests;
  /** The sources that each step reads. The others are read between the cases. */
  readonly #active: readonly string[];
  #readAtMs = 0;

  /** @param only the configured sources. Default: all. */
  static async start(source: string, only: readonly string[] | undefined): Promise<Run> {
    const requests = interceptRequests();
    const keysOf = (name: string) => ({ stale_after: name === source ? '3m' : '100h' });
    const demo = await watchDemo({ only, keysOf, minAge: '60s', writesStateFile: true });
    // Without OVN, a long case would outlast the 15 minutes in which the starts of ovn-northd are counted.
    return new Run(demo, requests, only ? [source] : [source, 'probes', 'ovn']);
  }

  private constructor(demo: WatchedDemo, requests: Requests, active: readonly string[]) {
    this.#demo = demo;
    this.#requests = requests;
    this.#active = active;
  }

  close(): Promise<void> {
    return this.#demo.close();
  }

  /** All kinds of requests, and those that are sent again within five minutes. */
  async listKinds(): Promise<{ readonly all: readonly string[]; readonly periodic: readonly string[] }> {
    const { kinds } = this.#requests;
    await this.#read();
    const first = [...kinds];
    await this.#read();
    first.push(...kinds);
    kinds.clear();
    for (let ms = 0; ms < ROUND_MS; ms += INTERVAL_MS) await this.#read();
    return { all: [...new Set([...first, ...kinds])].sort(), periodic: [...kinds].sort() };
  }

  /** Lets rackwatch learn the healthy cluster, and then find and confirm these faults. */
  async cause(scenarios: readonly Scenario[]): Promise<Observation> {
    await this.#readAll();
    const healthy = await this.#readAll();
    if (scenarios.length === 0) return healthy;
    for (const { steps } of scenarios) steps[0]?.act(this.#demo.state);
    for (const pauseMs of [INTERVAL_MS, ROUND_MS, ROUND_MS]) await this.#readAll(pauseMs);
    return this.#readAll(ROUND_MS);
  }

  /** Whether a finding, an alert or preflight changes if the request has failed for longer than `stale_after`. */
  async matters(kind: string): Promise<boolean> {
    const check = prepareLaws(await this.#readAll());
    const changes = check(await this.#read({ kind, failure: 'fails' }, ROUND_MS), 'brief');
    await this.#read();
    return changes.length > 0;
  }

  /** Disturbs a request once, again at the third read, and from the sixth on for good. Returns the broken laws. */
  async disturb(disturbance: Disturbance): Promise<readonly string[]> {
    const { observe, violations } = await this.#startCase();
    const failOnce = async () => {
      const { hits } = this.#requests;
      for (let ms = 0; ms < ROUND_MS && this.#requests.hits === hits; ms += INTERVAL_MS)
        await observe('brief', disturbance);
    };
    for (let time = 0; time < 2; time++) {
      await failOnce();
      await observe('brief');
      await observe('brief');
    }
    await failOnce();
    await observe('lasting', disturbance);
    await observe('lasting', disturbance, ROUND_MS);
    await observe('lasting');
    await observe('over');
    return [...violations];
  }

  /** For a request that only a new process sends. */
  async disturbStart(disturbance: Disturbance): Promise<readonly string[]> {
    const { observe, violations } = await this.#startCase();
    this.#requests.disturbance = disturbance;
    await this.#demo.restart();
    this.#readAtMs = Date.now();
    await this.#demo.scrape();
    await observe('lasting', disturbance);
    await observe('lasting', disturbance);
    await observe('lasting', undefined, ROUND_MS);
    await observe('over');
    return [...violations];
  }

  async #startCase() {
    const check = prepareLaws(await this.#readAll());
    const violations = new Set<string>();
    const observe = async (phase: Phase, disturbance?: Disturbance, pauseMs?: number) => {
      for (const violation of check(await this.#read(disturbance, pauseMs), phase))
        violations.add(`${violation} (${phase})`);
    };
    return { observe, violations };
  }

  async #readAll(pauseMs?: number): Promise<Observation> {
    await this.#pause(undefined, pauseMs);
    this.#requests.answers = new Map();
    await this.#demo.scrape();
    return this.#observe(await this.#demo.render(this.#active));
  }

  async #read(disturbance?: Disturbance, pauseMs?: number): Promise<Observation> {
    await this.#pause(disturbance, pauseMs);
    return this.#observe(await this.#demo.scrape(this.#active));
  }

  async #pause(disturbance: Disturbance | undefined, pauseMs = INTERVAL_MS): Promise<void> {
    this.#requests.disturbance = disturbance;
    await passTimeTo(this.#readAtMs + pauseMs);
    this.#readAtMs = Date.now();
  }

  #observe(metrics: string): Observation {
    const { latest } = this.#demo.app.evaluator.records;
    if (!latest) throw new Error('nothing was read');
    const { findings, input, verdict } = latest;
    return {
      isOk: verdict.state === 'ok',
      findings: findings.filter(({ part }) => part !== 'watching'),
      preflights: members.map(({ name }) => name).map(preparePreflight(input)),
      series: new Set(metrics.match(/^[^#\n].*(?= )/gm)?.map(identityOf)),
    };
  }
}
