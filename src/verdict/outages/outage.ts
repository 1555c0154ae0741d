import type { DatedFinding } from '../../checks/finding.ts';
import { timing } from '../../model/timing.ts';
import type { EndReason } from '../end-reasons.ts';
import type { OutageTexts } from '../text/outage-texts.ts';

/** What the owner is alreadyNotified once: a confirmed incident in which clients have lost something. See README.md. */
export interface Outage {
  /** A thing, so that replicas choose the same one, and a silence cannot cover an unrelated outage. It never changes. */
  readonly id: string;
  /** The server of that thing, or empty. */
  readonly member: string;
  /** It does not become a warning again. */
  isCritical: boolean;
  sinceMs: number;
  /** Faults that begin until then belong to the same event. */
  growsUntilMs: number;
  /** Set while it has no trigger. */
  endedAtMs?: number | undefined;
  /** Why it has ended, if rackwatch knows. */
  ending?: EndReason | undefined;
  /** Each trigger that this process has seen, by the key of its finding. It is not stored. */
  readonly seenTriggers: Map<string, DatedFinding>;
  /** The keys of its signs, each with the time at which it has ended. */
  readonly signs: Map<string, number | undefined>;
  /** Set if it reports failed servers. */
  absence?: Absence | undefined;

  // The rest is from the last time that its group was taken over.
  texts: OutageTexts;
  describedAtMs: number;
  /** Ids of things. */
  causes: ReadonlySet<string>;
  /** The ids that another process may have given it. */
  aliases: readonly string[];
  /** Names of the instances that are down. */
  lost: ReadonlySet<string>;
}

export interface Absence {
  /** Ids of the servers, or of the cluster's target in a blackout. */
  readonly things: readonly string[];
  /** The servers themselves were gone, and not just their daemons. */
  readonly wasSilent: boolean;
  readonly returnedAtMs?: number | undefined;
  /** Replaces the title in the closing message, while something else is still down. */
  readonly closingTitle?: string | undefined;
}

export const isOpen = ({ endedAtMs }: Outage, nowMs: number): boolean =>
  nowMs - (endedAtMs ?? nowMs) < timing.outage.keepFiringFor;

export const hasLiveTrigger = ({ signs }: Outage, key: string): boolean =>
  signs.has(key) && signs.get(key) === undefined;

export const storeOutage = ({ seenTriggers: _, ...outage }: Outage) => ({
  ...outage,
  signs: [...outage.signs].map(([key, endedAtMs]) => ({ key, endedAtMs })),
  causes: [...outage.causes],
  lost: [...outage.lost],
});

export type StoredOutage = ReturnType<typeof storeOutage>;

/** @param findings those that were stored with it */
export function restoreOutage(stored: StoredOutage, findings: readonly DatedFinding[]): Outage {
  const signs = new Map(stored.signs.map(({ endedAtMs, key }) => [key, endedAtMs]));
  const own = findings.filter(({ silence, state, thing }) => signs.has(thing) && (state === 'broken' || silence));
  const seenTriggers = new Map(own.map((trigger) => [trigger.key, trigger]));
  return { ...stored, signs, seenTriggers, causes: new Set(stored.causes), lost: new Set(stored.lost) };
}

export function shiftOutage(outage: Outage, stepMs: number): void {
  outage.sinceMs += stepMs;
  outage.growsUntilMs += stepMs;
  outage.describedAtMs += stepMs;
  outage.endedAtMs &&= outage.endedAtMs + stepMs;
  if (outage.absence?.returnedAtMs)
    outage.absence = { ...outage.absence, returnedAtMs: outage.absence.returnedAtMs + stepMs };
  for (const [key, endedAtMs] of outage.signs) outage.signs.set(key, endedAtMs && endedAtMs + stepMs);
}

/** The severity of the outage that reports a finding. `expected`: an outage will, if the finding lasts. */
export type Cover = 'critical' | 'warning' | 'expected';
