import type { HasSeen } from '../../../engine/insight.ts';
import type { ProbeResult } from '../../../sources/probes/facts.ts';
import { timing } from '../../timing.ts';

/*
 * Decides which instances, ports and addresses are expected although nobody has declared them: those that have worked
 * for an hour. A requested stop ends that for the instance, and only suspends it for its ports and addresses.
 */

export const hasJustPassed = ({ passedAtMs }: Pick<ProbeResult, 'passedAtMs'>, atMs: number): boolean =>
  passedAtMs !== undefined && atMs - passedAtMs < timing.instance.maxGap;

/** Where the entries are stored, with a kind for each value of `isEstablished`. */
export const establishedStore = { source: 'rackwatch', target: '', lasted: 'lasted', unproven: 'unproven' } as const;

/** What is known about the past of an instance, a port or an address. */
export interface Entry {
  readonly isEstablished: boolean;
  /** Since when it works. Undefined if it has not worked since it has failed or was released. */
  readonly sinceMs: number | undefined;
  readonly scope: string;
  readonly device?: Device | undefined;
}

/** The settings behind a port or an address, as they were during one run of its instance. */
export interface Device {
  readonly instance: string;
  /** In seconds since the epoch. */
  readonly startedAt: number;
  readonly settings: string;
}

/** An edit that breaks a running instance is an outage, so only a change between two runs counts. */
const isReconfigured = (before: Device | undefined, after: Device | undefined): boolean =>
  before?.instance === after?.instance &&
  before?.startedAt !== after?.startedAt &&
  before?.settings !== after?.settings;

/** One observation of an instance, a port or an address. */
export interface Subject {
  readonly name: string;
  /** A change makes it another thing, such as the uuid of an instance or the network of an address. */
  readonly scope: string | undefined;
  /** Undefined if this observation changes nothing. */
  readonly works: boolean | undefined;
  /** For how long it has already worked, if the observation itself shows that. */
  readonly ageMs: number | undefined;
  /** Whatever has worked before this time no longer counts. */
  readonly releasedAtMs: number | undefined;
  /** Only while its instance runs. */
  readonly device?: Device | undefined;
}

export const instanceKey = (name: string): string => `instance ${name}`;
export const portKey = (name: string): string => `port ${name}`;
export const addressKey = (name: string): string => `address ${name}`;

/** The entry of a thing after an observation. */
export function advance(known: Entry | undefined, subject: Subject, nowMs: number): Entry | undefined {
  const { device = known?.device } = subject;
  const current = isReconfigured(known?.device, device) ? { ...subject, releasedAtMs: nowMs } : subject;
  const entry = advanceAge(known, current, nowMs);
  return entry && entry.device !== device ? { ...entry, device } : entry;
}

function advanceAge(known: Entry | undefined, subject: Subject, nowMs: number): Entry | undefined {
  const { ageMs, releasedAtMs = Number.NEGATIVE_INFINITY, scope = known?.scope ?? '', works } = subject;
  const blank = { isEstablished: false, sinceMs: undefined, scope };
  const isVoid = known && (known.scope !== scope || (known.sinceMs ?? Number.POSITIVE_INFINITY) < releasedAtMs);
  const entry = isVoid ? blank : known;
  if (works === undefined || entry?.isEstablished) return entry;
  if (!works) return blank;
  const sinceMs =
    ageMs === undefined ? (entry?.sinceMs ?? nowMs) : nowMs - Math.min(ageMs, timing.instance.established);
  return {
    isEstablished: nowMs - sinceMs >= timing.instance.established,
    sinceMs: Math.max(Math.round(sinceMs), releasedAtMs),
    scope,
  };
}

/** False for a thing without an entry, because earlier releases expect all that they have seen. */
export const isUnproven = (hasSeen: HasSeen, name: string): boolean =>
  hasSeen({ source: establishedStore.source, target: establishedStore.target, kind: establishedStore.unproven, name });
