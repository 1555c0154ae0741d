import type { CheckInput } from '../../../checks/framework/check.ts';
import type { DatedFinding } from '../../../checks/framework/finding.ts';
import { affectsState, indexByThing } from '../../../checks/framework/finding.ts';
import { faultsForPaths } from '../../../checks/framework/path-faults.ts';
import { rememberedMembers } from '../../../checks/watching/silent-servers.ts';
import type { FactsView } from '../../../engine/insight.ts';
import { hasKnownState, isRunning, viewCluster } from '../../../model/cluster-view.ts';
import { instancesByName } from '../../../model/instances/index-of-instances.ts';
import { wasStopped } from '../../../model/instances/instances.ts';
import { membersByName, showsSignsOfLife } from '../../../model/members/index-of-members.ts';
import type { Path, PathFaults, Step } from '../../../model/network/paths/path.ts';
import { cutOf } from '../../../model/network/paths/path.ts';
import { listProbes, type ProbeCondition, type ProbeInput } from '../../../model/probes/probes.ts';
import type { RedundancyRow } from '../../../model/redundancy/services/rows.ts';
import { toleratedFailures } from '../../../model/redundancy/services/rows.ts';
import type { Thing, ThingKind } from '../../../model/things.ts';
import { idsOfWholes, thingOf } from '../../../model/things.ts';
import type { Look } from './looks.ts';
import { lookOf, worstLook } from './looks.ts';
import type { KindWithPaths } from './parts.ts';
import { indexServiceFaults, listThings, partsOfThing, pathsOfThing } from './parts.ts';
import { areAllServersDown, listIdle, listUnread, readServer } from './readings.ts';
/** The state of each thing after one run of the checks. All pages take it from here. */
export class States {
  readonly pathFaults: PathFaults;
  /** The servers that have all failed together. No API is left to report that, so they have no findings. */
  readonly lostServers: readonly string[];
  readonly #facts: FactsView;
  readonly #findings: readonly DatedFinding[];
  readonly #about: (thing: Thing) => readonly DatedFinding[];
  readonly #ofServices: ReadonlyMap<string, readonly DatedFinding[]>;
  readonly #totalSilence: DatedFinding | undefined;
  readonly #unread = new Set<string>();
  readonly #idle: ReadonlySet<string>;
  readonly #looks = new Map<string, Look>();
  readonly #looksOfSilences = new Map<DatedFinding, Look>();
  readonly #kindsWithCut = new Map<ThingKind, boolean>();

  constructor(input: ProbeInput & Pick<CheckInput, 'remembered'>, findings: readonly DatedFinding[]) {
    const { facts } = input;
    const probes = (...conditions: readonly ProbeCondition[]) =>
      listProbes(input)
        .filter(({ condition }) => conditions.includes(condition))
        .map(({ thing }) => thing);
    this.#facts = facts;
    this.#findings = findings.filter(({ state }) => state !== 'info');
    this.lostServers = areAllServersDown(findings.filter(affectsState)) ? rememberedMembers(input) : [];
    this.#about = indexByThing(findings);
    this.#ofServices = indexServiceFaults(facts, findings);
    this.#totalSilence = findings.find(({ silence }) => silence === 'total');
    this.#idle = new Set([...listIdle(facts), ...probes('idle')].map(({ id }) => id));
    this.addUnread([...listUnread(facts), ...probes('fails', 'unreached', 'cutOff')]);
    this.pathFaults = faultsForPaths(findings, this.#about);
  }

  /** Adds things without current data. Call it before asking for their state. */
  addUnread(things: readonly Thing[]): void {
    for (const { id } of things) this.#unread.add(id);
  }

  /**
   * Until the cluster lists a silent server as offline, only the effects show how bad its absence is. So the server
   * takes the look of its incident.
   */
  addIncident(causes: readonly DatedFinding[], look: Look): void {
    for (const cause of causes) {
      if (cause.subject.kind !== 'server' || lookOf(cause) !== 'unknown') continue;
      this.#looksOfSilences.set(cause, look);
      this.#looks.set(cause.thing, worstLook([this.of(cause.subject), look]));
    }
  }

  /** A silence has the look of what was lost with it. */
  ofFinding(finding: DatedFinding): Look {
    if (finding.silence && this.lostServers.length > 0) return 'broken';
    return this.#looksOfSilences.get(finding) ?? lookOf(finding);
  }

  /** Whether a thing has no current data, whatever its findings are. */
  isUnread(thing: Thing): boolean {
    return idsOfWholes(thing).some((id) => this.#unread.has(id));
  }

  /** Whether a server answers or shows signs of life, whatever the cluster says about it. */
  isServerRunning(name: string): boolean {
    return membersByName(this.#facts).get(name)?.answers === true || showsSignsOfLife(this.#facts, name);
  }

  /** False if no thing can have a fault, which spares the pages of a large cluster the search for one. */
  get hasFaults(): boolean {
    return this.#findings.length > 0;
  }

  /**
   * A thing has the worst look of the findings about it and its parts. It is `broken` if it is out of service, even if
   * the cluster tolerates that, or if the path to something that it needs is cut.
   */
  of(thing: Thing): Look {
    const look = this.#looks.get(thing.id) ?? this.#judge(thing);
    this.#looks.set(thing.id, look);
    return look;
  }

  /** The look of the spare units of a component. To have none by design is no fault, except for data. */
  ofSpare(row: Pick<RedundancyRow, 'current' | 'expected' | 'minimum'> & { readonly component: string }): Look {
    const { component, current, expected } = row;
    const spare = toleratedFailures(row);
    if (spare > 0) return 'ok';
    if (spare === 0) return current < expected || component === 'ceph_osd_host' ? 'degraded' : 'info';
    const outages = this.#about(thingOf('redundancy', component)).filter(
      ({ check }) => check === 'RedundancyBelowMinimum',
    );
    return outages.length > 0 && outages.every(({ state }) => state !== 'broken') ? 'unknown' : 'broken';
  }

  /** The findings about a thing, its parts and its services. */
  findingsOf(thing: Thing): readonly DatedFinding[] {
    if (thing.kind === 'server') return this.#ofServer(thing);
    const all = partsOfThing(this.#facts, thing).flatMap(this.#about);
    if (thing.kind === 'instance') return [...all, ...(this.#ofServices.get(thing.id) ?? [])];
    // The member of a local pool comes before its name.
    return thing.kind === 'pool'
      ? all.filter(({ subject }) => subject.kind !== 'pool' || subject.keys.at(-1) === thing.keys[0])
      : all;
  }

  /** Returns a test for the findings behind the state of a thing: its own, and those that cut its paths. */
  concerning(thing: Thing): (finding: DatedFinding) => boolean {
    const findings = new Set([...this.findingsOf(thing), ...this.cutsOf(thing).map(({ fault }) => fault)]);
    return (finding) =>
      findings.has(finding) || finding.affects?.some((affected) => affected.thing === thing.id) === true;
  }

  pathsOf(thing: Thing): readonly Path[] {
    return pathsOfThing(this.#facts, thing, this.pathFaults);
  }

  cutsOf(thing: Thing): readonly Step[] {
    if (!this.hasFaults) return [];
    const cuts = this.pathsOf(thing).flatMap((path) => cutOf(path) ?? []);
    return cuts.filter(({ fault }) => !fault?.isMaintenance);
  }

  /** Whether any thing of the kind is broken by a cut path. */
  hasCut(kind: KindWithPaths): boolean {
    const isCut = (thing: Thing) => this.of(thing) === 'broken' && this.cutsOf(thing).length > 0;
    const hasCut = this.#kindsWithCut.get(kind) ?? (this.hasFaults && listThings(this.#facts, kind).some(isCut));
    this.#kindsWithCut.set(kind, hasCut);
    return hasCut;
  }

  #judge(thing: Thing): Look {
    if (thing.kind === 'server' && this.lostServers.includes(thing.keys.join())) return 'broken';
    // A silent device is `degraded` for the monitoring, but its own state is unknown.
    const faults = this.findingsOf(thing).filter(
      (fault) => fault.state !== 'info' && fault.part !== 'watching' && !this.#isServiceOfLostServer(fault, thing),
    );
    const isDown = (finding: DatedFinding) =>
      finding.isOutOfService && finding.thing === thing.id && thing.kind !== 'server' && lookOf(finding) === 'degraded';
    const reading = this.#read(thing);
    const look =
      faults.length === 0 ? reading : worstLook(faults.map((fault) => (isDown(fault) ? 'broken' : lookOf(fault))));
    const isInUse =
      reading !== 'off' &&
      !this.#isListedAsStopped(thing) &&
      !faults.some((fault) => fault.isMaintenance && fault.thing === thing.id);
    const isAccepted = ({ fault }: Step) => faults.some((ofThing) => ofThing === fault) && look === 'accepted';
    return isInUse && !this.cutsOf(thing).every(isAccepted) ? 'broken' : look;
  }

  /** If no server answers, an instance with a probe is no worse off than the others, so all of them are unknown. */
  #isServiceOfLostServer(fault: DatedFinding, thing: Thing): boolean {
    if (!this.#totalSilence || fault.cause?.thing !== this.#totalSilence.thing) return false;
    return this.#ofServices.get(thing.id)?.includes(fault) === true;
  }

  /** Also holds while the list of instances is old. */
  #isListedAsStopped({ keys, kind }: Thing): boolean {
    return kind === 'instance' && instancesByName(this.#facts).get(keys.join('/'))?.state === 'stopped';
  }

  /** The look of a thing without a fault. */
  #read(thing: Thing): Look {
    const facts = this.#facts;
    if (this.isUnread(thing)) return 'unknown';
    if (thing.kind === 'server') return readServer(facts, thing.keys.join()).look;
    const instance = thing.kind === 'instance' ? instancesByName(facts).get(thing.keys.join('/')) : undefined;
    if (!instance && thing.kind === 'instance' && !viewCluster(facts).instances) return 'unknown';
    if (!instance) return this.#idle.has(thing.id) ? 'off' : 'ok';
    if (instance.isServing) return 'ok';
    if (hasKnownState(instance, viewCluster(facts))) return isRunning(instance) ? 'ok' : 'off';
    return wasStopped(instance) ? 'off' : 'unknown';
  }

  /** Its own faults, and those that begin on it. Its instances have states of their own. */
  #ofServer(server: Thing): readonly DatedFinding[] {
    const others = this.#findings.filter(
      ({ cause, member, part, thing }) =>
        member === server.keys[0] && !cause && part !== 'instances' && thing !== server.id,
    );
    return [...this.#about(server), ...others];
  }
}
