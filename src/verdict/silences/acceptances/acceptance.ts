import {
  type Fault,
  type Finding,
  type FindingId,
  type FindingState,
  isWorse,
} from '../../../checks/framework/finding.ts';

/** An operator's decision to ignore a known fault for some time. */
export interface Acceptance extends FindingId {
  /** Milliseconds since the epoch. */
  readonly untilMs: number;
  /** Otherwise it also covers the fault if that ends and returns. */
  readonly endsWithFault?: boolean | undefined;
  /** It ends after an hour of observed health. This overrides `endsWithFault`. */
  readonly endsAfterRecovery?: boolean | undefined;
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
  /** The login on the page, or the user who ran the command. */
  readonly by?: string | undefined;
  /** Counts the commands for this fault and date. */
  readonly revision?: number | undefined;
}

/** Acceptances by the key of their finding, including those that have ended. */
export type AcceptanceList = ReadonlyMap<string, Acceptance>;

export const isInForce = ({ isReplaced, untilMs }: Acceptance, nowMs: number): boolean =>
  nowMs < untilMs && !isReplaced;

/** Whether the finding is the accepted fault, or a lesser form of it. */
export const isFaultOf = ({ check, thing }: FindingId, finding: Finding): boolean =>
  finding.thing === thing && (finding.check === check || finding.supersededBy === check);

/** The line that ends an acceptance. */
export const revoked = ({ check, thing }: FindingId): Acceptance => ({ check, thing, untilMs: 0 });

export function covers(acceptance: Acceptance, fault: Pick<Fault, 'state' | 'items'>, nowMs: number): boolean {
  const { items, state = fault.state } = acceptance;
  const hasNewItem = items !== undefined && fault.items?.some((item) => !items.includes(item)) === true;
  // Releases before 0.6.0 have stored this fault as degraded.
  const hasWorsened = isWorse(fault.state, state) && acceptance.check !== 'InstanceEndedByItself';
  return isInForce(acceptance, nowMs) && !hasWorsened && !hasNewItem;
}
