import type { Preflight } from '../../verdict/preflight/preflight.ts';

/** The body of `/api/preflight`, and the output of `preflight --json`. `Preflight` describes the fields. */
export interface PreflightResponse {
  readonly member: string;
  readonly answer: 'yes' | 'no' | 'unknown';
  readonly reasons: readonly ReasonResponse[];
  readonly moves: readonly { readonly instance: string; readonly to: readonly string[] }[];
  readonly stops: readonly string[];
}

export interface ReasonResponse {
  readonly when: 'now' | 'then';
  readonly isUnknown: boolean;
  readonly text: string;
  readonly check: string;
  readonly thing: string;
}

export const toPreflightResponse = ({ answer, member, moves, reasons, stops }: Preflight): PreflightResponse => ({
  member,
  answer,
  reasons: reasons.map(({ check, isUnknown, text, thing, when }) => ({ when, isUnknown, text, check, thing })),
  moves: moves.map(({ instance, to }) => ({ instance, to })),
  stops,
});
