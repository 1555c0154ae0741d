import type { HasSeen } from '../../../engine/insight.ts';
import type { ProbeResult } from '../../../sources/probes/facts.ts';
import { timing } from '../../timing.ts';

/*
 * Decides which instances, ports and addresses are expected to work although nobody has configured them. They become
 * "established" after working for an hour. A requested stop suspends this, and the next start resumes it.
 */

export const hasJustPassed = ({ passedAtMs }: Pick<ProbeResult, 'passedAtMs'>, atMs: number): boolean =>
  passedAtMs !== undefined && atMs - passedAtMs < timing.instance.maxGap;

/** Where the entries are stored, with a kind for each value of `isEstablished`. */
export const establishedStore = { source: 'rackwatch', target: '', lasted: 'lasted', unproven: 'unproven' } as const;

/** What is known about the past of an instance, a port or an address. */
export interface Entry {
  readonly isEstablished: boolean;
  /** When it started working. Undefined if it has not worked since its last failure or reset (`releasedAtMs`). */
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

/** Only a change of settings between two runs counts, because an edit that breaks a running instance is an outage. */
const isReconfigured = (before: Device | undefined, after: Device | undefined): boolean =>
  before?.instance === after?.instance &&
  before?.startedAt !== after?.startedAt &&
  before?.settings !== after?.settings;

/** One observation of an instance, a port or an address. */
export interface Subject {
  readonly name: string;
  /** For example, the UUID of an instance or the network of an address. A new scope discards the subject's history. */
  readonly scope: string | undefined;
  /** Undefined if this observation changes nothing. */
  readonly works: boolean | undefined;
  /** How long the subject has already been working, if the observation itself shows that. */
  readonly ageMs: number | undefined;
  /** The subject's history is reset at this time, for example by a requested stop. */
  readonly releasedAtMs: number | undefined;
  /** Only set while the subject's instance is running. */
  readonly device?: Device | undefined;
}

export const instanceKey = (name: string): string => `instance ${name}`;
export const portKey = (name: string): string => `port ${name}`;
export const addressKey = (name: string): string => `address ${name}`;

/** Returns the updated entry after an observation. */
export function advance(known: Entry | undefined, subject: Subject, nowMs: number): Entry | undefined {
  const { device = known?.device } = subject;
  const current = isReconfigured(known?.device, device) ? { ...subject, releasedAtMs: nowMs } : subject;
  const entry = advanceAge(known, current, nowMs);
  return entry && entry.device !== device ? { ...entry, device } : entry;
}

function advanceAge(known: Entry | undefined, subject: Subject, nowMs: number): Entry | undefined {
  const { ageMs, releasedAtMs = Number.NEGATIVE_INFINITY, scope = known?.scope ?? '', works } = subject;
  const blank = { isEstablished: false, sinceMs: undefined, scope };
  const isReset = known && (known.scope !== scope || (known.sinceMs ?? Number.POSITIVE_INFINITY) < releasedAtMs);
  const entry = isReset ? blank : known;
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

/** False if there is no entry, because earlier releases stored none and expected everything that they had seen. */
export const isUnproven = (hasSeen: HasSeen, name: string): boolean =>
  hasSeen({ source: establishedStore.source, target: establishedStore.target, kind: establishedStore.unproven, name });
