import type { Logger } from 'pino';
import type { CheckInput } from '../checks/framework/check.ts';
import type { DatedFinding, FindingId } from '../checks/framework/finding.ts';
import { listSplitThings } from '../checks/hardware/servers.ts';
import { findFaults } from '../checks/index.ts';
import type { ShiftTime } from '../engine/clock.ts';
import { type FactsView, factsView } from '../engine/insight.ts';
import type { Emit } from '../engine/metric.ts';
import { exposedTexts } from '../engine/snapshot.ts';
import type { TargetView } from '../engine/target.ts';
import type { InsightResult } from '../insights/run-insight.ts';
import { establishedStore } from '../model/instances/established/established.ts';
import { withHangingStarts } from '../model/instances/hanging-starts.ts';
import { withServingInstances } from '../model/instances/serving.ts';
import type { FailureImpact } from '../model/redundancy/next-failure/next-failure.ts';
import type { ServerMembers } from '../model/redundancy/survival/server-members.ts';
import { withoutRequests } from '../model/routing/routes.ts';
import type { Preflight } from '../preflight/preflight.ts';
import { samplesOf } from '../usage/samples.ts';
import { type AlertReport, listOpenOutages, reportAlerts } from './alerts/report.ts';
import { learnEstablished, shiftEstablished, withEstablished } from './expectations/established-store.ts';
import type { KnownThings } from './expectations/expectations.ts';
import type { Observation } from './expectations/learner.ts';
import { memoryIn } from './expectations/reader-memory.ts';
import { SettingMemory } from './expectations/setting-memory.ts';
import { createCheckInput, deriveRedundancy, deriveRouteFaults, serverMembersOf } from './findings/check-input.ts';
import { listUnread } from './findings/evidence/after-restart.ts';
import { EvidenceOfReads } from './findings/evidence/evidence.ts';
import { withReachabilityOf } from './findings/evidence/gaps.ts';
import { allFindingsOf, computeVerdict, findingsOf, type Verdict } from './incidents/verdict.ts';
import { migrateThings, migrationTo } from './migration.ts';
import { nextState } from './next-state.ts';
import type { Outage } from './outages/outage.ts';
import { askPreflight, deriveFailureImpact, type InsightFacts, runInsights } from './queries.ts';
import { RebootAnswers } from './reboot-answers.ts';
import { type Evaluation, Records, type Result } from './records.ts';
import type { EvaluatorSettings } from './settings.ts';
import type { AcceptanceLines } from './silences/acceptances/files.ts';
import { reconcileAcceptances } from './silences/acceptances/reconcile.ts';
import { listRecovered } from './silences/acceptances/recoveries.ts';
import { unplanned } from './silences/planned-work/apply.ts';
import { listScopes } from './silences/planned-work/work.ts';
import { type EvaluatorState, interruptState, previousFindingsOf, shiftState } from './state.ts';
import { StateFolder, type StateFolderOptions, type Stores } from './store/state-folder.ts';
import { addLateVerdict, restoreState, storeState } from './store/stored-state.ts';

/**
 * Combines the facts of all targets. It runs the insights, tracks which expected things are missing, and computes the
 * verdict. `update` advances the state after a read. The methods that answer a question change nothing.
 */
export class Evaluator {
  readonly weeklyReport: StateFolder['weeklyReport'];
  readonly records: Records;
  readonly rebootAnswers: RebootAnswers;
  readonly remembered = (kind: string) => this.#stores.expectations.remembered(kind);
  readonly nameOfFault = (fault: FindingId) => this.#stores.seenFaults.nameOf(fault);
  readonly memoryOf = (source: string, target: string) =>
    memoryIn(() => this.#stores.expectations.things, source, target);
  readonly #established = this.memoryOf(establishedStore.source, establishedStore.target);
  readonly #completed = new WeakMap<FactsView, FactsView>();
  readonly #folder: StateFolder;
  readonly #log: Logger;
  #settings: EvaluatorSettings;
  #settingMemory: SettingMemory;
  /** Both are undefined before the first update. */
  #state: EvaluatorState | undefined;
  #latest: Evaluation | undefined;

  constructor(settings: EvaluatorSettings, options: StateFolderOptions) {
    this.#settings = settings;
    this.#settingMemory = new SettingMemory(this.memoryOf, settings.clusterValues);
    this.#log = options.log;
    this.records = new Records(settings.expectations.state_file, options.log);
    this.#folder = new StateFolder(settings, this.records, options);
    this.weeklyReport = this.#folder.weeklyReport;
    this.rebootAnswers = new RebootAnswers(options.clock);
    this.#migrate();
  }

  get #stores(): Stores {
    return this.#folder.stores;
  }

  configure(settings: EvaluatorSettings): void {
    this.#settings = settings;
    this.#settingMemory = new SettingMemory(this.memoryOf, settings.clusterValues);
    this.#folder.configure(settings);
    this.#state &&= interruptState(this.#state);
    this.#migrate();
  }

  /** The collectors use their memory in the first read, before anything is learned. */
  #migrate(): void {
    migrateThings(this.#stores.expectations.things, migrationTo(this.#settings.digests));
  }

  /** Keeps all ages as they are after a step of the wall clock. The start times are shown and stored, so they are wall times. */
  followClock(stepMs: number): void {
    this.#state &&= shiftState(this.#state, stepMs);
    if (this.#latest) {
      const { facts, nowMs } = this.#latest.input;
      // A later time was stored by an earlier process, whose clock was right.
      const shift: ShiftTime = (atMs) => (atMs > nowMs ? atMs : Math.round(atMs + stepMs));
      this.#stores.expectations.followClock(shift);
      this.#stores.events.followClock(shift);
      shiftEstablished(this.#established, facts, shift);
    }
    this.records.followClock(stepMs);
  }

  /** The facts of the targets, with the reasons for which instances do not run, and whether they should. */
  factsOf(views: readonly TargetView[], nowMs: number): FactsView {
    const { events, expectations } = this.#stores;
    const facts = events.complete(factsView(views), nowMs);
    const observed = { facts, hasSeen: expectations.hasSeen, nowMs };
    const reportsUnexplained = !this.#settings.limits.isOff('InstanceStopUnexplained');
    return this.#completed.getOrInsertComputed(facts, () => {
      const expected = withHangingStarts(withEstablished(this.#established, observed, reportsUnexplained), nowMs);
      return this.#settingMemory.withActualRoles(withServingInstances({ ...observed, facts: expected }));
    });
  }

  /** The verdict that `update` would reach now. */
  verdict(views: readonly TargetView[], nowMs: number): Verdict {
    return this.preview(views, nowMs).verdict;
  }

  preview(views: readonly TargetView[], nowMs: number): Evaluation {
    const state = this.#stateAt(nowMs);
    const known = this.#stores.expectations.preview(this.#observation(views, nowMs));
    const input = this.#createInput(views, nowMs, { ...known, state });
    return { input, verdict: this.#judge(input, views, state).verdict };
  }

  #stateAt(nowMs: number): EvaluatorState {
    const { state_file } = this.#settings.expectations;
    return this.#state ?? restoreState(this.#stores.verdictFile.read(state_file, nowMs), nowMs);
  }

  /** Runs all stages after a read, and stores the results. README.md lists the stages. */
  update(views: readonly TargetView[], nowMs: number): Evaluation {
    const problems = this.#folder.refresh();
    const late = this.#stores.verdictFile.takeLateRead();
    if (late && this.#state) this.#state = addLateVerdict(this.#state, late, nowMs);
    const before = this.#stateAt(nowMs);
    const known = this.#stores.expectations.observe(this.#observation(views, nowMs));
    const input = this.#createInput(views, nowMs, { ...known, state: before }, problems);
    const { added, lastSeenIn, verdict } = this.#judge(input, views, before);
    const evaluation = { input, verdict };
    learnEstablished(this.#established, input, verdict.plannedWork);
    this.#settingMemory.learn(input.facts);
    this.#stores.acceptances.add(this.#settings.expectations.state_file, added, nowMs);
    const unread = listUnread(views, this.#settings.profiles);
    const { outageChanges, state } = nextState(before, { ...evaluation, views, lastSeenIn, unread });
    this.#state = state;
    this.#latest = evaluation;
    for (const change of outageChanges) this.#log.info(change, 'outage changed');
    this.#save(state, { ...evaluation, views }, previousFindingsOf(before));
    return evaluation;
  }

  #save(state: EvaluatorState, result: Result, previousFindings: readonly DatedFinding[]): void {
    const { input, verdict, views } = result;
    const { state_file } = this.#settings.expectations;
    if (this.#stores.isWriter) {
      this.#stores.plannedWork.compact(state_file, input.nowMs);
      const stored = storeState(state);
      if (stored) this.#stores.verdictFile.update(state_file, stored);
    }
    const events = this.#stores.events.update(factsView(views), findingsOf(verdict), input.nowMs, this.records.isYoung);
    this.records.add({ ...result, events }, state_file, previousFindings);
    if (this.#stores.isWriter) this.#listForCommands(result);
  }

  /** Undefined before the first update. @param scraped the sources of a scrape that selects some */
  reportAlerts(configured: readonly string[], scraped?: readonly string[]): AlertReport | undefined {
    return this.#state && this.#latest && reportAlerts(this.#state, this.#latest, configured, scraped);
  }

  get openOutages(): readonly Outage[] {
    return this.#state ? listOpenOutages(this.#state) : [];
  }

  #listForCommands({ input, verdict }: Evaluation): void {
    const { digests, expectations } = this.#settings;
    const findings = findingsOf(verdict).map(unplanned);
    const scopes = listScopes(input.facts, this.records.lastKnown);
    this.#stores.seenFaults.update(expectations.state_file, { ...input, findings, scopes }, Object.keys(digests));
  }

  /** Computes the verdict, and the lines that it adds to the acceptances. */
  #judge(stored: CheckInput, views: readonly TargetView[], state: EvaluatorState) {
    // The input of the last result stays in memory, and must not hold the samples.
    const input = { ...stored, samples: samplesOf(views, exposedTexts) };
    const { nowMs, targets, undiscovered = [] } = input;
    const { state_file } = this.#settings.expectations;
    const { lastSeenIn, unread, verdict: previous } = state;
    const previousFindings = previousFindingsOf(state);
    const readAcceptances = (added?: AcceptanceLines) =>
      this.#stores.acceptances.read(state_file, added, migrationTo(this.#settings.digests));
    const acceptances = readAcceptances();
    const work = this.#stores.plannedWork.read(state_file, nowMs);
    const evidence = new EvidenceOfReads({
      views,
      undiscovered,
      lacksMemoryBeforeMs: this.#folder.lacksMemoryBeforeMs,
      isMember: (name) =>
        ['lxd', 'incus'].some((source) => input.hasSeen({ source, target: 'cluster', kind: 'member', name })),
      nowMs,
      profiles: this.#settings.profiles,
      past: { atMs: previous?.atMs ?? nowMs, findings: previousFindings, lastSeenIn, unread },
      findWith: (other) => findFaults({ ...this.#withOtherFacts(stored, other), previousFindings }),
    });
    const draft = computeVerdict(input, previous, acceptances, evidence, work);
    const findings = allFindingsOf(draft);
    const recovered = listRecovered(state.recoveries, previousFindings, input, draft);
    const splitThings = acceptances.size === 0 ? [] : listSplitThings(input.facts);
    const situation = { findings, previousFindings, targets, nowMs, recovered, splitThings };
    const added = reconcileAcceptances(acceptances, situation);
    const verdict =
      added.entries.length === 0 ? draft : computeVerdict(input, previous, readAcceptances(added), evidence, work);
    return { added, verdict, lastSeenIn: evidence.lastSeenInOf(allFindingsOf(verdict)) };
  }

  #withOtherFacts(input: CheckInput, views: readonly TargetView[]): CheckInput {
    const { nowMs } = input;
    const { hasSeen, missing } = this.#stores.expectations.preview(this.#observation(views, nowMs));
    const assumed = withoutRequests(this.factsOf(views, nowMs));
    const facts = withReachabilityOf(input.facts, assumed);
    const { insights } = this.#settings;
    return {
      ...input,
      facts,
      missing,
      ...deriveRedundancy(insights, { facts, nowMs, hasSeen }),
      ...deriveRouteFaults(insights, facts),
    };
  }

  #observation(views: readonly TargetView[], nowMs: number): Observation {
    const targets = views.map(({ lastCycle, source, target, up }) => ({ source, target, up, isUnread: !lastCycle }));
    const { clusterValues, digests: sources } = this.#settings;
    return { facts: this.factsOf(views, nowMs), targets, sources, clusterValues, nowMs };
  }

  #createInput(
    views: readonly TargetView[],
    nowMs: number,
    { state, ...known }: KnownThings & { readonly state: EvaluatorState },
    problems = this.#folder.problems,
  ): CheckInput {
    const facts = this.factsOf(views, nowMs);
    const stored = { ...known, remembered: this.remembered, reportError: this.weeklyReport.error, ...problems };
    const outdated = this.#settingMemory.findOutdated(facts, views);
    return createCheckInput(this.#settings, views, { facts, nowMs, outdated, ...stored }, state);
  }

  /** Whether a member can be rebooted now. */
  preflight(
    views: readonly TargetView[],
    nowMs: number,
    name: string,
    freshnessFailures?: ReadonlyMap<string, string>,
  ): Preflight {
    return askPreflight(this.preview(views, nowMs), name, freshnessFailures);
  }

  /** The configured member of each OVN database server, by address. */
  get serverMembers(): ServerMembers {
    return serverMembersOf(this.#settings.insights);
  }

  failureImpact(input: InsightFacts): FailureImpact {
    return deriveFailureImpact(this.#settings.insights, input, this.#stores.expectations.hasSeen);
  }

  deriveInsights(evaluation: Evaluation): Promise<InsightResult[]> {
    return runInsights(this.#settings.insights, evaluation, this.#stores.expectations.hasSeen);
  }

  emitExpectations(emit: Emit): void {
    this.#stores.expectations.emit(emit);
  }

  async close(): Promise<void> {
    this.#folder.close(this.#state && storeState(this.#state));
  }
}
