import type { ClusterPart } from '../engine/cluster-part.ts';
import { thingId } from './things.ts';

/** Worst first. A known fault outranks missing information. */
export const verdictStates = ['broken', 'degraded', 'unknown', 'ok'] as const;
export type VerdictState = (typeof verdictStates)[number];

/** `info` is only shown, and does not affect the state of a part. */
export const findingStates = ['broken', 'degraded', 'unknown', 'info'] as const;
export type FindingState = (typeof findingStates)[number];

/** A thing that a fault may affect, with its display name. */
export interface AffectedThing {
  readonly thing: string;
  readonly name: string;
}

/** One fault of one thing, as a check reports it. */
export interface Fault {
  readonly state: FindingState;
  /** Id of the faulty thing, the same as in the picture of the rack: `osd.5`. See things.ts. */
  readonly thing: string;
  /** Display name of the thing: `osd.5 of langara`. */
  readonly name: string;
  /** A clause without a full stop, subject first: `osd.5 of langara is down`. */
  readonly text: string;
  /** Text for several things with this fault: `instances are down`. Without it, each is listed by its own `text`. */
  readonly many?: string;
  /** The cluster member that the thing belongs to. */
  readonly member?: string;
  /** Messages of the monitored system, one line each. */
  readonly details?: readonly string[];
  /** Things that the fault may affect, such as the instances on a pool. */
  readonly affects?: readonly AffectedThing[];
  /** Things whose absence would explain this fault. */
  readonly dependsOn?: readonly string[];
  /** Things whose faults explain this one, such as the fans of a cooling group. Any fault counts, not only absence. */
  readonly lost?: readonly string[];
  /** The thing is gone or out of service, which explains the faults of everything that depends on it. */
  readonly isAbsent?: boolean;
  /** Not a fault: the target has not been read yet. */
  readonly isPending?: boolean;
  /** Start of the fault as the system reports it, in milliseconds since the epoch. */
  readonly sinceMs?: number;
  /** Only set if it differs from the part of the check. */
  readonly part?: ClusterPart;
}

/** A fault with the check that found it. */
export interface Finding extends Fault {
  /** Name of the check, and of the alert that reports the same fault: `BmcPsuFailed`. */
  readonly check: string;
  readonly part: ClusterPart;
}

export interface FindingId {
  readonly check: string;
  readonly thing: string;
}

/** A finding with its start, and the finding that explains it. */
export interface DatedFinding extends Finding {
  /** See `findingKey`. Unique among the findings, and the same for as long as the fault lasts. */
  readonly key: string;
  /** Start of the fault in milliseconds since the epoch: as the system reports it, or when rackwatch first saw it. */
  readonly sinceMs: number;
  readonly cause?: FindingId;
  /** Set if an operator has accepted the fault. Until then (milliseconds since the epoch), its part is not affected. */
  readonly acceptedUntilMs?: number;
}

export const findingKey = ({ check, thing }: FindingId): string => `${check} ${thing}`;

/** Assigns a fault to a member, so that the absence of the member explains the fault. */
export const ofMember = (member: string | undefined): Pick<Fault, 'member' | 'dependsOn'> =>
  member ? { member, dependsOn: [thingId('server', member)] } : {};

/** Adds things whose absence explains the fault. */
export const dependingOn = <F extends Pick<Fault, 'dependsOn'>>(fault: F, things: readonly string[]) => ({
  ...fault,
  dependsOn: [...(fault.dependsOn ?? []), ...things],
});

export const onMember = (member: string | undefined): string => (member ? ` on ${member}` : '');

/** Returns the worst state. `info` counts as `ok`. */
export const worst = (states: Iterable<VerdictState | FindingState>): VerdictState => {
  const present = new Set(states);
  return verdictStates.find((state) => present.has(state)) ?? 'ok';
};

/** Whether the finding affects the state of its part: it is neither `info` nor accepted. */
export const isActive = ({ acceptedUntilMs, state }: DatedFinding): boolean =>
  state !== 'info' && acceptedUntilMs === undefined;

export const stateOf = (findings: readonly DatedFinding[]): VerdictState =>
  worst(findings.filter(isActive).map(({ state }) => state));

const worstFirst: readonly (FindingState | VerdictState)[] = [...findingStates, 'ok'];

/** For sorting: the worst state has the lowest rank. */
export const rankOf = (state: FindingState | VerdictState): number => worstFirst.indexOf(state);

export const isWorse = (a: FindingState | VerdictState, b: FindingState | VerdictState): boolean =>
  rankOf(a) < rankOf(b);

/** `1 instance`, `2 instances`. */
export const plural = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

/** `a`, `a and b`, `a, b and c`, `a, b, c and 4 more`. */
export function enumerate(names: readonly string[], max = 3): string {
  const omitted = names.length - max;
  const items = omitted > 0 ? [...names.slice(0, max), `${omitted} more`] : names;
  return items.length < 2 ? (items[0] ?? '') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}
