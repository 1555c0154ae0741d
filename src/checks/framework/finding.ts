import type { ClusterPart } from '../../engine/cluster-part.ts';
import type { FaultName } from '../../engine/fault-names.ts';
import type { SharedStep } from '../../model/network/paths/path.ts';
import type { Thing } from '../../model/things.ts';
import { idsOfWholes, thingId } from '../../model/things.ts';

/** Worst first. A known fault outranks missing information. */
export const verdictStates = ['broken', 'degraded', 'unknown', 'ok'] as const;
export type VerdictState = (typeof verdictStates)[number];

/** An `info` finding is displayed, but does not affect the state of its part. */
export const findingStates = ['broken', 'degraded', 'unknown', 'info'] as const;
export type FindingState = (typeof findingStates)[number];

/** A thing that a fault may affect, with its display name. */
export interface AffectedThing {
  readonly thing: string;
  readonly name: string;
}

/** @param name `PROJECT/NAME` */
export const affectedNetwork = (name: string): AffectedThing => ({
  thing: thingId('network', ...name.split('/')),
  name,
});

export type Labels = Readonly<Record<string, string | undefined>>;

/** One fault of one thing, as a check reports it. */
export interface Fault {
  readonly state: FindingState;
  readonly thing: Thing;
  /** Display name of the thing: `osd.5 of langara`. */
  readonly name: string;
  /** Replaces `name` in texts, if that says too little: `web/www at 192.0.2.1:80`. */
  readonly title?: string;
  /**
   * A clause without a full stop, subject first: `osd.5 of langara is down`. The web UI and the
   * notification show it.
   */
  readonly text: string;
  /** Plural form of `text`, shown after a count: `instances are down`. If unset, each fault is listed separately. */
  readonly plural?: string;
  /** Replaces `text` and `plural` in headlines: `Ceph refuses writes`. */
  readonly brief?: string;
  /** An outage that all instances or all clients notice. Headlines name it first. */
  readonly affectsAll?: boolean;
  /** The step of the paths that it cuts while it is `broken`. Not needed if the step is that of its own thing. */
  readonly cuts?: SharedStep | undefined;
  /** Limits `cuts` to the ports of some members, or to some OVN networks, source prefixes or Ceph pools. */
  readonly cutsOnly?: readonly string[] | undefined;
  /** For a lost quorum: their members, or else their own names. */
  readonly missingVoters?: readonly string[] | undefined;
  /** The cluster member that the thing belongs to. */
  readonly member?: string;
  /**
   * Labels of the series in which alerts report this fault (see `thingLabels` in definition.ts), or of several series.
   * `member` defaults to the field above.
   */
  readonly labels?: Labels | readonly Labels[];
  /** The value of its series of `rackwatch_alert`, or one for each entry of `labels`. 1 by default. */
  readonly value?: number | readonly number[] | undefined;
  /** A sentence without a full stop, which notifications show too. Only names and fixed words. */
  readonly hint?: string;
  /** Replaces `action` and `command` of its definition. */
  readonly action?: string | undefined;
  /** Replaces `hint` in the notification of an outage whose title lacks `text`. */
  readonly alertHint?: string;
  /** Messages of the monitored system, one line each. */
  readonly details?: readonly string[];
  /** The faults that this finding bundles, such as full file systems. An acceptance covers no later ones. */
  readonly items?: readonly string[];
  /** The id of this finding in an earlier release. Its stored acceptance and start time are carried over. */
  readonly formerId?: FindingId;
  /** Things that the fault may affect, such as the instances on a pool. */
  readonly affects?: readonly AffectedThing[];
  /** Ids of things that explain this fault if they are out of service (see `isOutOfService`). */
  readonly dependsOn?: readonly string[];
  /** Ids of things that explain this fault if they have any fault, such as a cooling group's fans. */
  readonly possibleCauses?: readonly string[];
  /** The thing is gone or out of service, which explains the faults of everything that depends on it. */
  readonly isOutOfService?: boolean;
  /** Nothing shows that the instance has failed: a user, a backup or a move may have stopped it. */
  readonly mayBeRequested?: boolean;
  /** An instance runs, but may have lost its service. That explains a failing probe, which keeps its critical alert. */
  readonly mayStopService?: boolean;
  /** The API answers on no server. `total`: nothing else does either, which explains the faults that begin with it. */
  readonly silence?: 'api' | 'total';
  /** The thing may still work. To accept this fault does not accept that something goes out of service. */
  readonly isEarlyWarning?: boolean;
  /** LXD or Incus cannot write its database on this disk. */
  readonly blocksDatabase?: boolean;
  /** Planned work has taken the thing away. With `running`, a server still runs, and only its instances are gone. */
  readonly planned?: 'running' | 'absent';
  /** Until when the work is taken to go on without a further sign of it, in milliseconds since the epoch. */
  readonly plannedUntilMs?: number;
  /** The fault rests on a missing answer: the age of that result. See `ifItRepeats`. */
  readonly timeout?: { readonly ageSeconds?: number | undefined } | undefined;
  /** The evidence shows that the fault will not pass by itself, so it only waits for a change. */
  readonly isCertain?: boolean;
  /** Clients notice this fault. Once it is confirmed, its `possibleCauses` only wait for a change. */
  readonly confirmsCauses?: boolean;
  /** True if the finding only means that the target has not been read yet. */
  readonly awaitsFirstRead?: boolean;
  /** Start of the fault as the system reports it, in milliseconds since the epoch. */
  readonly sinceMs?: number;
  /** Set if the last reads have neither shown the fault nor its end (evidence.ts). */
  readonly oldEvidence?: OldEvidence | undefined;
  /** Overrides the check's `part`. */
  readonly part?: ClusterPart;
}

/** A fault from a function that several checks share, with the one that reports it. */
export type NamedFault = Fault & { readonly check: FaultName };

/** A fault with the check that found it. */
export interface Finding extends Omit<Fault, 'thing'> {
  /** The faulty thing. */
  readonly subject: Thing;
  /** The id of `subject`. */
  readonly thing: string;
  /** Name of the check, and of the alert that reports the same fault: `BmcPsuFailed`. */
  readonly check: FaultName;
  readonly part: ClusterPart;
  /** The fault whose definition `explains` this one. */
  readonly supersededBy?: FaultName;
  /** See `FaultDefinition.command`. Quoted for a shell. */
  readonly command?: string;
  /** The keys of its instance excuse it (instances/exceptions.ts). */
  readonly isSwitchedOff?: true;
  /** Set while the finding has a lower state, until it is confirmed (confirmation.ts). */
  readonly isUnconfirmed?: true;
  readonly wait?: Wait;
  readonly ifConfirmed?: Pick<Fault, 'state' | 'text' | 'brief' | 'affectsAll'>;
}

/** The facts of a finding that are not current. */
export interface OldEvidence {
  /** When they were last read, in milliseconds since the epoch. */
  readonly readAtMs: number;
  /** Ids of the targets and collectors that have failed since. */
  readonly unread: readonly string[];
  /** They are older than `stale_after`. */
  readonly isExpired: boolean;
}

/** How long a finding waits for its confirmation. */
export interface Wait {
  readonly afterMs: number;
  /** Age of the data. Only a read that comes after the wait confirms the finding. */
  readonly ageSeconds?: number;
  /** The state of the finding until then. With `degraded`, the fault is certain, and only its alert waits. */
  readonly state: 'info' | 'unknown' | 'degraded';
  /** The wait is that for a change. It does not apply if a confirmed fault explains the finding. */
  readonly isForChange?: true;
  /** The new findings that this one explains wait with it. */
  readonly includesEffects?: true;
  /** A failed read ends the finding, instead of keeping it until the next good read. */
  readonly needsAnswers?: true;
  /** The finding explains no other one until then, so no outage confirms it early. */
  readonly explainsNothing?: true;
  /** Set if it only waits because this server may have left, or has just returned. */
  readonly forServer?: string | undefined;
}

export interface FindingId {
  readonly check: string;
  readonly thing: string;
}

/** A finding with its start time and its root cause. */
export interface DatedFinding extends Finding {
  /** See `findingKey`. Unique among the findings, and the same for as long as the fault lasts. */
  readonly key: string;
  /** Start of the fault in milliseconds since the epoch: as the system reports it, or when rackwatch first saw it. */
  readonly sinceMs: number;
  readonly cause?: FindingId;
  /** The finding is a planned absence or an effect of one, and no outage. */
  readonly isMaintenance?: true;
  /** When an operator's acceptance expires, in milliseconds since the epoch. Accepted faults affect no part's state. */
  readonly acceptedUntilMs?: number;
  /** The acceptance ends earlier if the fault does. */
  readonly isAcceptedUntilEnd?: true;
  /** The announced work that makes it a maintenance, and the values that it has without that. */
  readonly work?: {
    readonly thing: string;
    readonly untilMs: number;
    readonly state: FindingState;
    readonly isMaintenance?: true | undefined;
  };
}

/** Until when an acceptance or planned work keeps the finding from notifying. */
export const mutedUntilOf = ({ acceptedUntilMs, work }: DatedFinding): number | undefined =>
  acceptedUntilMs ?? work?.untilMs;

export const titleOf = ({ name, title }: Pick<Fault, 'name' | 'title'>): string => title ?? name;

export const labelSetsOf = ({ labels = {} }: Pick<Fault, 'labels'>): readonly Labels[] =>
  Array.isArray(labels) ? labels : [labels as Labels];

/** Returns a function that lists the findings about a thing and its parts. */
export function indexByThing<F extends Finding>(findings: readonly F[]): (thing: Thing) => readonly F[] {
  const index = new Map<string, F[]>();
  for (const finding of findings)
    for (const id of idsOfWholes(finding.subject)) index.getOrInsert(id, []).push(finding);
  return ({ id }) => index.get(id) ?? [];
}

/** Such a finding only means that the check could not run. RackwatchCollectorFailing reports the reason. */
export const lacksCollector = ({ state, subject }: Finding): boolean =>
  state === 'unknown' && subject.kind === 'collector';

/** A whole server is out of service. */
export const isAbsence = ({ isOutOfService = false, subject }: Finding): boolean =>
  subject.kind === 'server' && isOutOfService;

/** The LXD or Incus database has no quorum. */
export const isLostClusterQuorum = ({ missingVoters, silence }: Finding): boolean =>
  silence !== undefined && missingVoters !== undefined;

export const findingKey = ({ check, thing }: FindingId): string => `${check} ${thing}`;

/** Assigns a fault to a member, so that the member explains the fault if it is out of service. */
export const ofMember = (member: string | undefined): Pick<Fault, 'member' | 'dependsOn'> =>
  member ? { member, dependsOn: [thingId('server', member)] } : {};

/** Adds things that explain the fault if they are out of service. */
export const dependingOn = <F extends Pick<Fault, 'dependsOn'>>(fault: F, things: readonly string[]) => ({
  ...fault,
  dependsOn: [...(fault.dependsOn ?? []), ...things],
});

/** For hardware, whose warnings and failures are both `degraded`: an accepted warning does not cover the failure. */
export const severityItems = (isCritical: boolean): readonly string[] =>
  isCritical ? ['warning', 'critical'] : ['warning'];

export const isCritical = ({ items }: Pick<Fault, 'items'>): boolean => items?.includes('critical') === true;

export const memberSuffix = (member: string | undefined): string => (member ? ` on ${member}` : '');

/** Returns the worst state. `info` counts as `ok`. */
export const worst = (states: Iterable<VerdictState | FindingState>): VerdictState => {
  const present = new Set(states);
  return verdictStates.find((state) => present.has(state)) ?? 'ok';
};

/** Whether the finding affects the state of its part: it is neither `info` nor accepted. */
export const affectsState = ({ acceptedUntilMs, state }: DatedFinding): boolean =>
  state !== 'info' && acceptedUntilMs === undefined;

export const stateOf = (findings: readonly DatedFinding[]): VerdictState =>
  worst(findings.filter(affectsState).map(({ state }) => state));

const worstFirst: readonly (FindingState | VerdictState)[] = [...findingStates, 'ok'];

/** For sorting: the worst state has the lowest rank. */
export const rankOf = (state: FindingState | VerdictState): number => worstFirst.indexOf(state);

export const isWorse = (a: FindingState | VerdictState, b: FindingState | VerdictState): boolean =>
  rankOf(a) < rankOf(b);

/** `1 instance`, `2 instances`. */
export const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** `a`, `a and b`, `a, b and c`, `a, b, c and 4 more`. */
export function enumerate(names: readonly string[], max = 3): string {
  const omitted = names.length - max;
  const items = omitted > 0 ? [...names.slice(0, max), `${omitted} more`] : names;
  return items.length < 2 ? (items[0] ?? '') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}

/** For an action that the messages of alerts must have too, which only show the hint. A card shows it once. */
export const actionWithHint = (text: string): Pick<Fault, 'action' | 'hint'> => ({ action: text, hint: text });

/** Findings without a cause first, then those that are not accepted, then the worst, then the newest. */
export const causesFirst = (a: DatedFinding, b: DatedFinding): number =>
  Number(a.cause !== undefined) - Number(b.cause !== undefined) ||
  Number(a.acceptedUntilMs !== undefined) - Number(b.acceptedUntilMs !== undefined) ||
  rankOf(a.state) - rankOf(b.state) ||
  b.sinceMs - a.sinceMs;
