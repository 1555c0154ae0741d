import { expect } from 'vitest';
import type { Limits } from '../../../src/checks/framework/limit.ts';
import type { TargetView } from '../../../src/engine/target.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { appendAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { appendPlannedWork } from '../../../src/verdict/silences/planned-work/file.ts';
import { cluster, forward } from '../../checks/probes/cluster.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../assessing.ts';
import { guest, network } from '../guests.ts';
import { checkedTrace, scrapeAlerts, type Trace } from '../trace/trace.ts';

const STEP_MS = 30_000;
const STALE_AFTER_MS = 180_000;

const failures = {
  refuses: { code: 'connect', message: 'connect ECONNREFUSED 192.0.2.2:8443' },
  silent: { code: 'timeout', message: 'timed out after 9 s' },
};

/** A single server with four instances that have run for a day. A probed forward leads to `web`. */
export class HomeServer {
  readonly names = ['web', 'db', 'git', 'job'];
  /** Each new outage, each end of one with its reason, and each alert series that begins without an explanation. */
  readonly messages: string[] = [];
  daemon: 'up' | keyof typeof failures = 'up';
  isPortOpen = true;
  isBridgeUp = true;
  isProbeConfigured = false;
  facts: object = {};
  nowMs = Date.parse('2027-01-01');
  verdict!: Verdict;
  readonly #stateFile = temporaryFile('state');
  #startMs = this.nowMs;
  readonly #trace: Trace;
  #limits: Limits | undefined;
  readonly #changes = new Map<string, object>();
  #evaluator: ReturnType<typeof start>;
  #lastRead = { atMs: 0, views: [] as TargetView[] };
  #passedAtMs = 0;
  #open = new Map<string, string>();

  constructor(limits?: Limits, trace = checkedTrace()) {
    this.#trace = trace;
    this.#limits = limits;
    this.#evaluator = start(this.#stateFile, undefined, [], limits);
    for (const name of this.names) this.start(name, { lastUsedAt: this.nowMs / 1000 - 86_400 });
    this.pass(1);
  }

  change(name: string, facts: object): void {
    this.#changes.set(name, { ...this.#changes.get(name), ...facts });
  }

  start(name: string, more: object = {}): void {
    const cleared = { stopReason: undefined, isStopRequested: undefined, startError: undefined };
    this.change(name, { state: 'running', lastPowerRunning: true, lastUsedAt: this.nowMs / 1000, ...cleared, ...more });
  }

  /** Without an event, unless `more` has a reason or a request. */
  stop(name: string, more: object = {}): void {
    this.change(name, { state: 'stopped', lastPowerRunning: false, ...more });
  }

  /** The server answers again afterwards, and has started no instance yet. */
  reboot(minutes = 5): void {
    this.daemon = 'silent';
    for (const name of this.names) this.change(name, { state: 'stopped' });
    this.pass(minutes);
    this.daemon = 'up';
  }

  get endReasons() {
    return this.#evaluator
      .reportAlerts([])
      ?.firing.flatMap(({ endedAtMs, endReason }) => (endedAtMs === undefined ? [] : [endReason?.reason]));
  }

  get records() {
    return this.#evaluator.records;
  }

  async restartRackwatch(absentMinutes = 0, limits = this.#limits): Promise<void> {
    this.#limits = limits;
    await this.#evaluator.close();
    this.nowMs += 60_000 * absentMinutes;
    this.#evaluator = start(this.#stateFile, undefined, [], this.#limits);
  }

  stepClock(minutes: number): void {
    const stepMs = 60_000 * minutes;
    this.nowMs += stepMs;
    this.#startMs += stepMs;
    this.#passedAtMs += stepMs;
    this.#evaluator.followClock(stepMs);
  }

  /** Accepts all findings, or those of one thing, by default for a week. */
  accept(end: object = {}, only?: string): void {
    const until = { unread: [], untilMs: this.nowMs + 7 * 86_400_000, ...end };
    const findings = findingsOf(this.verdict).filter(({ thing }) => thing === (only ?? thing));
    appendAcceptances(
      this.#stateFile,
      findings.map(({ check, state, thing }) => ({ check, state, thing, ...until })),
    );
  }

  /** Announces work, or ends it with 0 minutes. */
  plan(thing: string, minutes: number): void {
    appendPlannedWork(this.#stateFile, { thing, name: thing, untilMs: this.nowMs + 60_000 * minutes });
  }

  /** Returns the messages of this time. */
  pass(minutes: number): readonly string[] {
    const count = this.messages.length;
    const stepMs = minutes > 60 ? 6000 * minutes : STEP_MS;
    for (let passedMs = 0; passedMs < 60_000 * minutes; passedMs += stepMs) {
      this.nowMs += stepMs;
      this.verdict = this.#evaluator.update(this.#read(), this.nowMs).verdict;
      this.#trace.add((this.nowMs - this.#startMs) / 1000, scrapeAlerts(this.#evaluator));
      this.#notify();
    }
    return this.messages.slice(count);
  }

  #read(): TargetView[] {
    const instances = this.names.map((name, index) => {
      const own = { uuid: name, pools: ['local'], state: '', ...this.#changes.get(name) };
      return { ...guest(name, own.state === 'running' ? `10.94.0.${index + 2}` : undefined), ...own };
    });
    const passes = this.isPortOpen && instances[0]?.state === 'running';
    if (passes) this.#passedAtMs = this.nowMs;
    const how = this.daemon === 'silent' ? { isTimeout: true } : { isRefused: true };
    const failure = passes ? undefined : ({ step: 'connect', reason: 'fails', ...how } as const);
    const networks = [{ ...network({ forwards: [forward('80')] }), up: this.isBridgeUp }];
    const facts = { members: [{ name: 'a', url: '', status: 'online', roles: [] }], networks, ...this.facts };
    const result = { failure, passedAtMs: this.#passedAtMs, ...(this.isProbeConfigured && { owner: '' }) };
    const views = viewsOf(cluster({ instances, facts, results: [result] }));
    if (this.daemon === 'up') {
      this.#lastRead = { atMs: this.nowMs, views };
      return views;
    }
    const ageMs = this.nowMs - this.#lastRead.atMs;
    const down = {
      ...this.#lastRead.views[0],
      ...(ageMs >= STALE_AFTER_MS && { snapshot: undefined }),
      up: false,
      lastCycle: { outcomes: [{ collector: 'any', failure: failures[this.daemon] }] },
    };
    return [down as unknown as TargetView, ...views.slice(1)];
  }

  #notify(): void {
    const { active, firing: exposed, openOutages } = this.#evaluator.reportAlerts([]) ?? expect.unreachable();
    const ofOutages = openOutages.map(({ absence, endReason, id, isCritical, texts: { hint, title } }) => ({
      id,
      text: `${isCritical ? 'critical' : 'warning'}: ${title}${hint && `. ${hint}`}`,
      end: `${endReason?.reason ?? 'ended'}: ${absence?.closingTitle ?? title}`,
    }));
    // These have the shortest delay. The stories in test/alerts/messages run the real rules.
    const ofAlerts = active.flatMap(({ fault, inhibitedBy, labels }) => {
      const id = `${fault.name} ${labels['name']}`;
      return fault.alert.for?.[0] === '1m' && (!inhibitedBy || this.#open.has(id)) ? { id, text: id, end: '' } : [];
    });
    const firing = [...ofOutages, ...ofAlerts];
    const open = new Map(firing.map(({ end, id }) => [id, end]));
    for (const { id, text } of firing) if (!this.#open.has(id)) this.messages.push(text);
    const reasons = new Map(
      exposed.map(({ endReason, fault, labels }) => [`${fault.name} ${labels['name']}`, endReason?.reason]),
    );
    for (const [id, end] of this.#open)
      if (!open.has(id)) this.messages.push(end || `${reasons.get(id) ?? 'ended'}: ${id}`);
    this.#open = open;
  }
}
