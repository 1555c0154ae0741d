import type { FindingState, VerdictState } from '../../../checks/framework/finding.ts';
/** The states in which a thing is shown, the worst first. Each has a colour, a symbol and a word. */
export const looks = ['broken', 'degraded', 'maintenance', 'unknown', 'accepted', 'info', 'ok', 'off'] as const;
export type Look = (typeof looks)[number];

export const rankOfLook = (look: Look): number => looks.indexOf(look);

export const worstLook = (candidates: readonly (Look | undefined)[]): Look =>
  looks.find((look) => candidates.includes(look)) ?? 'ok';

export const isFine = (look: Look): boolean => look === 'ok' || look === 'off' || look === 'info';

/** For a verdict, a part, an incident, a finding or a span of the history. */
export function lookOf(subject: {
  readonly state: VerdictState | FindingState;
  readonly isMaintenance?: boolean | undefined;
  readonly acceptedUntilMs?: number | undefined;
  readonly hasAcceptedOutage?: true | undefined;
}): Look {
  if (subject.acceptedUntilMs !== undefined || subject.hasAcceptedOutage) return 'accepted';
  return subject.isMaintenance && subject.state !== 'info' ? 'maintenance' : subject.state;
}
