import * as fc from 'fast-check';
import { expect } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/engine/units.ts';
import { appendAcceptances as appendRemovals } from '../../../src/verdict/expectations/state-file.ts';
import { findingsOf, type Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { appendAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { appendPlannedWork } from '../../../src/verdict/silences/planned-work/file.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start } from '../assessing.ts';
import { denyReads } from '../files/denied-reads.ts';
import { scrapeAlerts, Trace } from '../trace/trace.ts';
import { Judge } from './judge.ts';
import { Pager } from './pager.ts';
import { type InstanceName, instanceNames, World } from './world.ts';

/* Generated histories of faults, repairs, acceptances, planned work, restarts and steps of the clock. */

const SCRAPE_MS = 15_000;

const acceptances = {
  'for 20 minutes': { forMs: 20 * MINUTE_MS, fields: {}, endsAfterMs: Number.POSITIVE_INFINITY },
  'until it ends': { forMs: 30 * DAY_MS, fields: { endsWithFault: true }, endsAfterMs: 0 },
  'with the button': { forMs: 7 * DAY_MS, fields: { endsAfterRecovery: true }, endsAfterMs: HOUR_MS },
};

/** A world, the rackwatch that watches it, and its owner. */
class History {
  readonly world: World;
  readonly judge: Judge;
  readonly pager = new Pager();
  /** What has happened, for the report of a violation. */
  readonly trace = new Trace();
  readonly #stateFile = temporaryFile('state');
  readonly #planned = new Set<string>();
  #evaluator = start(this.#stateFile);
  #verdict: Verdict | undefined;
  #seconds = 0;

  constructor(isCluster: boolean) {
    this.world = new World(isCluster);
    this.judge = new Judge(this.world);
  }

  get headline(): string {
    return this.#verdict?.headline ?? '';
  }

  get acceptances() {
    return this.#verdict?.acceptances ?? [];
  }

  /** The things whose faults have a card. The only server is silent under the name of its API. */
  #listShown(): readonly string[] {
    const findings = this.#verdict?.groups.flatMap((group) => group.findings) ?? [];
    return findings.map(({ silence, thing }) => (silence ? `server.${this.world.deadMember}` : thing));
  }

  note(text: string): void {
    this.trace.lines.push(`${this.#seconds} ${text}`);
  }

  /** @param judgedMs how much of each step counts as time in which the owner waits for a notification */
  pass(minutes: number, stepMs = SCRAPE_MS, judgedMs = stepMs): void {
    for (let passedMs = 0; passedMs < minutes * MINUTE_MS; passedMs += stepMs) {
      const [headlineBefore, violationCount] = [this.headline, this.judge.violations.length];
      this.world.advance(stepMs);
      this.#seconds += stepMs / 1000;
      this.#verdict = this.#evaluator.update(this.world.read(), this.world.nowMs).verdict;
      const samples = scrapeAlerts(this.#evaluator);
      this.trace.add(this.#seconds, samples);
      const messages = this.pager.scrape(samples);
      this.judge.observe(
        { headline: this.headline, shown: this.#listShown(), messages, open: this.pager.open },
        judgedMs,
      );
      if (this.headline !== headlineBefore) this.note(`  page: ${this.headline}`);
      for (const { id, reason, text } of messages)
        this.note(`  ${reason === undefined ? 'opens' : `closes (${reason})`} ${id}: ${text}`);
      for (const violation of this.judge.violations.slice(violationCount)) this.note(`  WRONG: ${violation}`);
    }
  }

  /** Accepts a fault that the page shows, if there is one. */
  accept(index: number, how: keyof typeof acceptances): void {
    const faults = (this.#verdict ? findingsOf(this.#verdict) : []).filter(({ state }) => state !== 'info');
    const fault = faults[index % faults.length];
    if (!fault) return;
    const { endsAfterMs, fields, forMs } = acceptances[how];
    const { check, silence, state, thing } = fault;
    const untilMs = this.world.nowMs + forMs;
    this.note(`  accepts ${check} of ${thing}`);
    appendAcceptances(this.#stateFile, [{ check, state, thing, unread: [], untilMs, ...fields }]);
    const accepted = silence || !this.world.listThings().includes(thing) ? `server.${this.world.deadMember}` : thing;
    this.judge.addSilence({ kind: 'accepted', things: [accepted], untilMs, endsAfterMs });
  }

  /** Nothing happens while `app` can't be started, because it would then need an hour to be expected again. */
  waitForDays(): void {
    this.world.start('app');
    if (this.world.instances.get('app')?.state === 'stopped') return;
    this.pass(5, 4 * SCRAPE_MS);
    this.pass(3 * 24 * 60, 9 * HOUR_MS, SCRAPE_MS);
  }

  backUp(name: InstanceName): void {
    this.world.stop(name, 'stopped');
    this.pass(2);
    this.world.start(name);
    this.pass(1);
  }

  acceptRemovalOfFan(): void {
    if (this.world.fan !== 'lost') return;
    appendRemovals(this.#stateFile, [{ kind: 'fan', name: 'FAN2' }]);
    this.world.fan = 'removed';
  }

  plan(thing: string, minutes: number): void {
    const untilMs = this.world.nowMs + minutes * MINUTE_MS;
    appendPlannedWork(this.#stateFile, { thing, name: thing, untilMs });
    this.#planned.add(thing);
    this.judge.addSilence({ kind: 'planned', things: [thing], untilMs });
  }

  endPlannedWork(): void {
    for (const thing of this.#planned) appendPlannedWork(this.#stateFile, { thing, name: thing, untilMs: 0 });
    this.judge.endPlannedWork();
  }

  async restartRackwatch(absentSeconds: number, meanwhile?: () => void): Promise<void> {
    await this.#evaluator.close();
    meanwhile?.();
    this.judge.noteRestart();
    this.world.forgetEvents();
    this.world.advance(1000 * absentSeconds);
    this.#seconds += absentSeconds;
    this.#evaluator = start(this.#stateFile);
  }

  /** The owner corrects the permissions after some minutes, without another restart. */
  async startWithUnreadableState(isDenied: (suffix: string) => boolean, minutes: number): Promise<void> {
    let allow: (() => void) | undefined;
    await this.restartRackwatch(15, () => {
      allow = denyReads((file) => file.startsWith(this.#stateFile) && isDenied(file.slice(this.#stateFile.length)));
    });
    this.judge.isStateUnreadable = true;
    try {
      this.pass(minutes);
    } finally {
      allow?.();
      this.judge.isStateUnreadable = false;
    }
  }

  stepClock(minutes: number): void {
    this.world.nowMs += minutes * MINUTE_MS;
    this.#evaluator.followClock(minutes * MINUTE_MS);
  }

  close(): Promise<void> {
    return this.#evaluator.close();
  }
}

type Step = (history: History) => unknown;

function listSteps(members: readonly string[]): readonly (readonly [string, Step])[] {
  const ofInstance = (name: InstanceName): [string, Step][] => [
    [`${name} crashes`, ({ world }) => world.stop(name, 'crashed')],
    [`${name} is stopped`, ({ world }) => world.stop(name, 'stopped')],
    [`${name} is started`, ({ world }) => world.start(name)],
    [
      `${name} crashes after its backup`,
      (history) => {
        history.backUp(name);
        history.world.stop(name, 'crashed');
      },
    ],
    [`work on ${name} is announced`, (history) => history.plan(`instance.p.${name}`, 15)],
  ];
  const each = <T>(values: readonly T[], step: (value: T) => [string, Step]) => values.map(step);
  return [
    ...instanceNames.flatMap(ofInstance),
    ['all instances are started', ({ world }) => instanceNames.map((name) => world.start(name))],
    ['app is deleted', ({ world }) => world.delete('app')],
    ['the fan disappears', ({ world }) => world.fan === 'present' && Object.assign(world, { fan: 'lost' })],
    ['the fan returns', ({ world }) => Object.assign(world, { fan: 'present' })],
    ['the fan was removed on purpose', (history) => history.acceptRemovalOfFan()],
    ...each([1, 2], () => ['three days pass', (history) => history.waitForDays()]),
    ...each([true, false], (isPortOpen) => [
      `the port ${isPortOpen ? 'opens' : 'closes'}`,
      ({ world }) => Object.assign(world, { isPortOpen }),
    ]),
    ...each(members, (member) => [`${member} dies`, ({ world }) => world.killServer(member)]),
    ...each([...members, ''], () => ['the dead server boots', ({ world }) => world.bootServer()]),
    ...[0, 1].flatMap((index) =>
      each(Object.keys(acceptances) as (keyof typeof acceptances)[], (how) => [
        `fault ${index} is accepted ${how}`,
        (history) => history.accept(index, how),
      ]),
    ),
    ['work on everything is announced', (history) => history.plan('everything', 15)],
    ['the work ends', (history) => history.endPlannedWork()],
    ...each([15, 240], (seconds) => [
      `rackwatch is away for ${seconds} s`,
      (history) => history.restartRackwatch(seconds),
    ]),
    ['rackwatch starts without access to its files', (history) => history.startWithUnreadableState(() => true, 7)],
    ['rackwatch starts without its state file', (history) => history.startWithUnreadableState((suffix) => !suffix, 14)],
    ...each([-60, 60], (minutes) => [`the clock steps by ${minutes} min`, (history) => history.stepClock(minutes)]),
  ];
}

/** After the repair of everything, the page is green, all notifications close, and new faults notify. */
function checkRecovery(history: History): void {
  const { judge, pager, world } = history;
  history.note('everything is repaired');
  world.bootServer();
  world.isPortOpen = true;
  world.fan = 'present';
  for (const name of instanceNames) world.start(name);
  history.endPlannedWork();
  history.pass(10, 2 * SCRAPE_MS);
  // An acceptance from the web UI needs an hour of health, and one with a time outlasts the steps of the clock.
  history.pass(70 + 60 * history.trace.lines.filter((line) => line.includes('steps by -')).length, 10 * MINUTE_MS);
  if (history.headline !== 'All is well.') judge.violations.push(`after the repair: ${history.headline}`);
  for (const { id } of pager.open) judge.violations.push(`still open: ${id}`);
  for (const { check, thing } of history.acceptances) judge.violations.push(`still accepted: ${check} of ${thing}`);
  history.note('all instances crash');
  for (const name of instanceNames) world.stop(name, 'crashed');
  history.pass(14, 4 * SCRAPE_MS);
}

/** The name of a step, and the minutes that pass after it. */
export type TimedStep = readonly [name: string, minutes: number];

export async function checkHistory(isCluster: boolean, timedSteps: readonly TimedStep[]): Promise<void> {
  const history = new History(isCluster);
  const steps = new Map(listSteps(history.world.members));
  history.pass(2);
  for (const [name, minutes] of timedSteps) {
    history.note(name);
    await (steps.get(name) ?? expect.unreachable(name))(history);
    history.pass(minutes);
  }
  checkRecovery(history);
  await history.close();
  expect(history.judge.violations, history.trace.toString()).toEqual([]);
}

/** Plays this number of histories. A failure has a short history that still shows a violation. */
export async function checkHistories(isCluster: boolean, count: number): Promise<void> {
  const names = listSteps(new World(isCluster).members).map(([name]) => name);
  const timedStep = fc.tuple(fc.constantFrom(...names), fc.constantFrom(0.25, 1, 2, 4, 7, 14));
  const histories = fc.array(fc.noShrink(timedStep), { maxLength: 18, size: 'max' });
  await fc.assert(
    fc.property(histories, (timedSteps) => checkHistory(isCluster, timedSteps)),
    { numRuns: count },
  );
}
