import * as z from 'zod';
import { type Fault, type FindingId, type FindingState, isWorse } from '../../checks/finding.ts';

/** An operator's decision to ignore a known fault until a date, also if the fault ends and returns. */
export interface Acceptance extends FindingId {
  /** Milliseconds since the epoch. */
  readonly untilMs: number;
  /** The worst state that is covered. Undefined until the fault has been seen. */
  readonly state?: FindingState | undefined;
  /** The items that are covered (see `Fault.items`). Undefined until the fault has been seen with items. */
  readonly items?: readonly string[] | undefined;
  /**
   * Targets and collectors whose first read may reveal findings that had this id in an earlier release. Undefined
   * until `serve` has looked for such findings, and empty afterwards.
   */
  readonly unread?: readonly string[] | undefined;
  /** Set if `thing` was a display name or a former id, and the findings that it meant have their own acceptances. */
  readonly isReplaced?: boolean | undefined;
  /** Counts the commands for this fault and date. */
  readonly revision?: number | undefined;
}

/** Acceptances by the key of their finding, including those that have ended. */
export type AcceptanceList = ReadonlyMap<string, Acceptance>;

export const isInForce = ({ isReplaced, untilMs }: Acceptance, nowMs: number): boolean =>
  nowMs < untilMs && !isReplaced;

export function covers(acceptance: Acceptance, fault: Pick<Fault, 'state' | 'items'>, nowMs: number): boolean {
  const { items, state = fault.state } = acceptance;
  const hasNewItem = items !== undefined && fault.items?.some((item) => !items.includes(item)) === true;
  // Releases before 0.6.0 have stored this fault as degraded.
  const hasWorsened = isWorse(fault.state, state) && acceptance.check !== 'InstanceEndedByItself';
  return isInForce(acceptance, nowMs) && !hasWorsened && !hasNewItem;
}

/** `2027-01-31` in the local time zone, in which `--until` is given. */
export const formatDay = (atMs: number): string =>
  new Date(atMs - 60_000 * new Date(atMs).getTimezoneOffset()).toISOString().slice(0, 10);

/** The end of a day in the local time zone. @param name of the option, for errors @throws for an invalid or past day */
export function parseUntil(until: string, name: string): number {
  if (!z.iso.date().safeParse(until).success) throw new Error(`${name} ${until}: not a date such as 2027-01-31`);
  const untilMs = new Date(`${until}T23:59:59`).getTime();
  if (untilMs < Date.now()) throw new Error(`${name} ${until}: this date is in the past`);
  return untilMs;
}
