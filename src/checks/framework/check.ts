import type { ClusterValues } from '../../config/cluster-values.ts';
import type { WallMs } from '../../engine/clock.ts';
import type { ClusterPart, SourceProfile } from '../../engine/cluster-part.ts';
import type { FaultName } from '../../engine/fault-names.ts';
import type { FactsOf, FactsView, HasSeen, TargetFacts } from '../../engine/insight.ts';
import { merge } from '../../engine/merge.ts';
import type { Silence } from '../../engine/target.ts';
import type { KnownThing, Remembered } from '../../model/inventories/things.ts';
import type { ServiceRow } from '../../model/redundancy/services/rows.ts';
import type { Services } from '../../model/redundancy/services.ts';
import type { ServerMembers } from '../../model/redundancy/survival/server-members.ts';
import type { OsdLoss } from '../../model/redundancy/survival/storage.ts';
import { thingOf } from '../../model/things.ts';
import type { ActiveAlert, Delivery, RunningFiles } from '../../model/watching/delivery.ts';
import type { Layer } from '../../model/watching/layers.ts';
import type { Setup } from '../../model/watching/not-verified/setup.ts';
import type { OutdatedSetting } from '../../model/watching/outdated/setting.ts';
import type { LxdFacts } from '../../sources/lxd/facts.ts';
import type { Counter, CounterInput, Counts } from './counts.ts';
import type { DatedFinding, Fault, Finding } from './finding.ts';
import type { Limits } from './limit.ts';

/** State of a target, as input for checks. */
export interface WatchedTarget {
  readonly source: string;
  readonly target: string;
  readonly profile: SourceProfile;
  /** True until the first read has ended or timed out, and while `isOutdated` is true. */
  readonly lacksRecentRead: boolean;
  /** True if the target was not asked within `stale_after`. */
  readonly isOutdated?: boolean;
  readonly up: boolean;
  /** Whether any daemon, such as a Ceph monitor, responded. If so, a down target is left to the source's checks. */
  readonly hasAnswered?: boolean;
  /** Set if the target is down and refused a connection, so its host runs but its daemon doesn't listen. */
  readonly closedSocket?: 'tcp' | 'unix' | undefined;
  /** Set if a TLS connection failed in the last cycle. `pin`: the certificate is not the pinned one. */
  readonly tlsError?: { readonly kind: 'pin' | 'other'; readonly message: string };
  /** `Incus` if the target is configured as LXD and has answered as Incus, or the other way round. */
  readonly otherServer?: string | undefined;
  /** Set if the target is down because it has rejected the password, key or certificate of rackwatch. */
  readonly loginError?: string | undefined;
  /** Collectors that failed completely in the last cycle. */
  readonly failed: readonly string[];
  /** Collectors that could not read some of their items. */
  readonly partial: readonly string[];
  /** The collectors in `failed` and `partial` whose error is a timeout. */
  readonly timedOut: readonly string[];
  /** The collectors in `failed` and `partial` that the rights or the release do not allow. */
  readonly refused: readonly string[];
  /** Those of `refused` for which a right is missing. */
  readonly denied: readonly string[];
  /** Those of `denied` whose refusal is expected for this kind of identity. */
  readonly withheld?: readonly string[];
  /** Collectors whose last cycle had several series with the same labels. */
  readonly repeating?: readonly string[];
  /** The number of series beyond `max_series`. */
  readonly droppedSeries?: number | undefined;
  /** Set if a target that has recently answered is down because of a timeout. */
  readonly timeout?: NonNullable<Fault['timeout']>;
  /** For each collector, the names of its facts that may lack entries. */
  readonly shortLists?: ReadonlyMap<string, readonly string[]>;
  /** The age of the last facts of failed collectors, while these are in use. */
  readonly keptAgesMs?: ReadonlyMap<string, number>;
  /** See `TargetView`. */
  readonly maxAgeMs: number;
  readonly watchedMs: number;
  readonly isBeingRead?: true | undefined;
  readonly unansweredSeconds?: number | undefined;
  readonly lastSilence?: Silence | undefined;
  readonly starvedAgeSeconds?: number | undefined;
  /** Age of the target's data. */
  readonly ageSeconds: number;
  /** How long their cycle took. An answer from its beginning is this much older than `ageSeconds`. */
  readonly cycleSeconds?: number | undefined;
}

export const awaitsFirstRead = ({ isOutdated, lacksRecentRead }: WatchedTarget): boolean =>
  lacksRecentRead && !isOutdated;

export interface StateProblems {
  /** The current errors of rackwatch's accesses to the state folder. */
  readonly stateErrors?: readonly string[];
  /** The stored files that were set aside, and that the owner has not deleted. */
  readonly invalidStateFiles?: readonly string[];
  /** When such a file took the memory with it on which older findings may rest. */
  readonly memoryLostAtMs?: number | undefined;
}

export interface CheckInput extends StateProblems {
  readonly facts: FactsView;
  readonly nowMs: WallMs;
  readonly targets: readonly WatchedTarget[];
  /** The layers that the cluster uses, and whether a source reads them. */
  readonly layers: readonly Layer[];
  readonly setup?: Setup | undefined;
  readonly clusterValues?: ClusterValues | undefined;
  readonly outdated?: readonly OutdatedSetting[];
  readonly counts: Counts;
  /** For the labels of alerts, with the kept samples of failed collectors. A check decides by `facts`. */
  readonly samples?: CounterInput['samples'];
  /** Set if the counts have begun anew at this time, because the stored verdict had none. */
  readonly countedSinceMs?: number | undefined;
  readonly services: Services;
  /** The rows of `services`. Empty if the insight `redundancy` is disabled. */
  readonly rows: readonly ServiceRow[];
  /** What the loss of each member or OSD would do. Absent if the insight `survival` is disabled. */
  readonly losses?: CounterInput['losses'];
  readonly osdLosses?: readonly OsdLoss[] | undefined;
  /** Only a running service has it. */
  readonly process?: CounterInput['process'];
  /** Expected routes that are missing on a router. */
  readonly missingRoutes: readonly { readonly router: string; readonly prefix: string; readonly nexthop?: string }[];
  /** Expected prefixes that no router has. */
  readonly unreachablePrefixes?: readonly string[];
  /** Routes that nothing in the cluster should announce. */
  readonly strayRoutes?: readonly { readonly prefix: string; readonly nexthop: string }[];
  /** The configured member of each OVN database server, by address. */
  readonly servers?: ServerMembers;
  /** Expected things (learned or configured) that are missing now. */
  readonly missing: readonly KnownThing[];
  /** Expected targets that their source has not been able to discover again since a restart or a reload. */
  readonly undiscovered?: readonly KnownThing[];
  /** The client certificates of the configuration that no source reports. */
  readonly ownCertificates?: NonNullable<LxdFacts['certificates']>;
  readonly limits: Limits;
  /** Whether rackwatch has ever seen the thing. */
  readonly hasSeen: HasSeen;
  readonly remembered?: Remembered;
  /** Why Alertmanager has not taken the weekly report that is due. */
  readonly reportError?: string | undefined;
  /** Undefined if nobody expects notifications. */
  readonly delivery?: Delivery | undefined;
  readonly runningFiles?: RunningFiles | undefined;
  readonly activeAlerts?: readonly ActiveAlert[] | undefined;
  /** Findings of the previous verdict. To keep one without data, a check uses `lacksInput` instead. */
  readonly previousFindings?: readonly DatedFinding[];
}

/** Collectors without which a check reports `unknown`. */
export interface RequiredCollectors {
  readonly source: FactsOf<object>;
  readonly collectors: readonly string[];
  /** Subject of the message if one of them fails: `the state of the OSDs`. */
  readonly subject: string;
  /** Whether a missing right for some items counts as a failure too. */
  readonly needsAllRights?: true;
}

/** The input of one check. */
export interface CheckContext extends CheckInput {
  /** Name of the running check. */
  readonly check: FaultName;
  /** The findings of the checks that have run before this one. */
  readonly findings: readonly Finding[];
}

/** A pure function from facts to faults. */
export type Find = (context: CheckContext) => readonly Fault[];

/**
 * Why a check cannot refute a finding, although no read has failed. `unread`: a value is missing, and the finding becomes
 * unknown after `stale_after`. `awaited`: the check has to watch for longer, and the fault is taken to go on.
 */
export type MissingInput = 'unread' | 'awaited';

/** Is asked about a finding that is gone, or has a lower state. Without a result, current facts have shown that. */
export type LacksInput = (previous: DatedFinding, context: CheckContext) => MissingInput | undefined;

export interface Check {
  readonly part: ClusterPart;
  readonly needs?: RequiredCollectors;
  /** A source of its evidence that neither its part nor its alert shows. */
  readonly restsOn?: FactsOf<object>;
  /** What `counts` must follow for this check. */
  readonly counter?: Counter;
  readonly find: Find;
  /** Keeps a finding that the check cannot refute. missing-input.ts has the usual cases. */
  readonly lacksInput?: LacksInput;
}

export interface TargetInput extends CheckContext {
  readonly target: string;
  /** Age of the target's facts. */
  readonly ageSeconds: number;
}

export type FindOnTarget<F> = (facts: Partial<F>, input: TargetInput) => readonly Fault[];

/**
 * Runs `find` once for each target of the source.
 * @param isChecked selects the targets to check; by default all targets that are up
 */
export const forEachTarget =
  <F extends object>(
    source: FactsOf<F>,
    find: FindOnTarget<F>,
    isChecked: (target: TargetFacts<F>) => boolean = ({ up }) => up,
  ): Find =>
  (context) => {
    const targets = context.facts.of(source);
    if (targets.length === 0) return [];
    const input = merge(context, { target: '', ageSeconds: 0 });
    return targets
      .filter(isChecked)
      .flatMap(({ ageSeconds, facts, target }) => find(facts, { ...input, target, ageSeconds }));
  };

/** For a fault that can be detected in several ways. */
export const allOf =
  (...finds: readonly Find[]): Find =>
  (context) =>
    finds.flatMap((find) => find(context));

/** Runs a check and adds its name to each finding. */
export const runCheck = (check: Check, context: CheckContext): readonly Finding[] =>
  [...findFailedCollectors(check, context.targets), ...check.find(context)].map((fault) => ({
    part: check.part,
    ...fault,
    subject: fault.thing,
    thing: fault.thing.id,
    check: context.check,
  }));

/** `LXD abydos`, or `LXD` for a target that stands for the whole system. */
export const systemOf = ({ profile, source, target }: Pick<WatchedTarget, 'profile' | 'source' | 'target'>): string =>
  ['cluster', 'instances', source].includes(target) ? profile.title : `${profile.title} ${target}`;

/** One finding for each required collector that has failed on a target that is up. */
function findFailedCollectors({ needs }: Check, targets: readonly WatchedTarget[]): Fault[] {
  if (!needs || targets.every(({ denied, failed }) => failed.length + denied.length === 0)) return [];
  const sources = [needs.source.source, needs.source.alternativeSource];
  return targets
    .filter(({ source, up }) => up && sources.includes(source))
    .flatMap(({ denied, failed, profile, source, target }) =>
      [...new Set([...failed, ...(needs.needsAllRights ? denied : [])])]
        .filter((collector) => needs.collectors.includes(collector))
        .map((collector) => {
          const thing = thingOf('collector', source, target, collector);
          const system = systemOf({ profile, source, target });
          return {
            state: 'unknown',
            thing,
            name: `${source} ${target} ${collector}`,
            title: `${collector} of ${system}`,
            dependsOn: [thing.id],
            text: `${needs.subject} is unknown: ${system} ${denied.includes(collector) ? 'does not allow reading' : 'did not return'} ${collector.replaceAll('-', ' ')}`,
          };
        }),
    );
}
