import type { RedundancyRow } from '../services/rows.ts';
import { toleratedFailures } from '../services/rows.ts';
import type { Loss } from '../survival/loss.ts';
import type { OsdLoss as OsdLossResult } from '../survival/storage.ts';

/** Redundancy of a cluster, and effects of losing its members and OSDs. */
export interface FailureImpact {
  readonly rows: readonly RedundancyRow[];
  readonly losses: readonly Loss[];
  readonly osds: readonly OsdLossResult[];
}

/** Impact of the next failure. `doctor` prints it as JSON, so field names must not change. Null means unknown. */
export interface NextFailure {
  /** False if the insights `redundancy` and `survival` are both disabled or have no data. */
  readonly known: boolean;
  /** Components that tolerate no further failure. */
  readonly redundancy: readonly Redundancy[];
  /** Resources that would not survive the loss of a member. */
  readonly member_loss: readonly MemberLoss[];
  /** OSDs whose data Ceph could not fully recover elsewhere if they failed. */
  readonly osd_loss: readonly OsdLoss[];
}

export interface Redundancy {
  readonly component: string;
  readonly member: string | null;
  readonly name: string | null;
  /** Only set if users know the component under another name than `name`. */
  readonly title?: string;
  readonly current: number;
  readonly expected: number;
  readonly minimum: number;
  /** 0: the next failure causes an outage. Negative: there is an outage. */
  readonly faults_tolerated: number;
}

export interface MemberLoss {
  readonly member: string;
  readonly resource: string;
  readonly name: string | null;
  /** Capacity that would remain after the loss. Negative for a shortage. */
  readonly margin_bytes: number | null;
  readonly margin_ratio: number | null;
  /** The number of servers that the copies need. Only set if the shortage is one of servers rather than space. */
  readonly servers_needed?: number;
}

export interface OsdLoss {
  readonly osd: string;
  readonly member: string | null;
  readonly device_class: string | null;
  readonly margin_bytes: number | null;
}

export const predictNextFailure = ({ losses, osds, rows }: FailureImpact): NextFailure => ({
  known: rows.length + losses.length + osds.length > 0,
  redundancy: listRedundancy(rows).filter((row) => row.faults_tolerated <= 0),
  member_loss: losses
    .filter(({ survives }) => !survives)
    .map(({ copiesWithoutPlace, margin, member, name, resource }) => ({
      member,
      resource,
      name: name || null,
      margin_bytes: margin?.bytes ?? null,
      margin_ratio: margin?.ratio ?? null,
      ...(copiesWithoutPlace !== undefined && { servers_needed: copiesWithoutPlace }),
    })),
  osd_loss: osds
    .filter(({ survives }) => !survives)
    .map(({ deviceClass, marginBytes, member, osd }) => ({
      osd,
      member: member || null,
      device_class: deviceClass || null,
      margin_bytes: marginBytes,
    })),
});

/** All components, starting with those that tolerate the fewest failures. */
export const listRedundancy = (rows: readonly RedundancyRow[]): Redundancy[] =>
  rows
    .toSorted((a, b) => toleratedFailures(a) - toleratedFailures(b))
    .map((row) => ({
      component: row.component,
      member: row.member || null,
      name: row.name || null,
      ...(row.title !== undefined && { title: row.title }),
      current: row.current,
      expected: row.expected,
      minimum: row.minimum,
      faults_tolerated: toleratedFailures(row),
    }));
