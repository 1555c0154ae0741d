import type { DatedFinding } from '../../checks/finding.ts';
import type { PartVerdict, Verdict } from '../../verdict/verdict.ts';

type State = 'broken' | 'degraded' | 'unknown' | 'ok';
type Part = 'members' | 'hardware' | 'storage' | 'network' | 'routing' | 'instances' | 'services' | 'watching';

/** The body of `/api/verdict`. Fields keep their names, and states and parts their values. Times are Unix milliseconds. */
export interface VerdictResponse {
  readonly state: State;
  readonly sentence: string;
  readonly sinceMs: number;
  readonly parts: readonly PartResponse[];
  /** The parts that no configured source covers. */
  readonly unwatched: readonly Part[];
}

interface PartResponse {
  readonly part: Part;
  readonly state: State;
  readonly sentence: string;
  readonly sinceMs: number;
  readonly findings: readonly FindingResponse[];
}

/** `DatedFinding` describes the fields. The JSON omits those that are undefined. */
export interface FindingResponse {
  readonly key: string;
  readonly check: string;
  readonly part: Part;
  readonly state: 'broken' | 'degraded' | 'unknown' | 'info';
  readonly thing: string;
  readonly name: string;
  readonly text: string;
  readonly sinceMs: number;
  readonly many?: string | undefined;
  readonly member?: string | undefined;
  readonly details?: readonly string[] | undefined;
  readonly affects?: readonly { readonly thing: string; readonly name: string }[] | undefined;
  readonly dependsOn?: readonly string[] | undefined;
  readonly lost?: readonly string[] | undefined;
  readonly cause?: { readonly check: string; readonly thing: string } | undefined;
  readonly acceptedUntilMs?: number | undefined;
  readonly isAbsent?: boolean | undefined;
  readonly isPending?: boolean | undefined;
  readonly isUnconfirmed?: true | undefined;
}

export const toVerdictResponse = ({ parts, sentence, sinceMs, state, unwatched }: Verdict): VerdictResponse => ({
  state,
  sentence,
  sinceMs,
  parts: parts.map(toPartResponse),
  unwatched,
});

const toPartResponse = ({ findings, part, sentence, sinceMs, state }: PartVerdict): PartResponse => ({
  part,
  state,
  sentence,
  sinceMs,
  findings: findings.map(toFindingResponse),
});

const toFindingResponse = (finding: DatedFinding): FindingResponse => ({
  key: finding.key,
  check: finding.check,
  part: finding.part,
  state: finding.state,
  thing: finding.thing,
  name: finding.name,
  text: finding.text,
  sinceMs: finding.sinceMs,
  many: finding.plural,
  member: finding.member,
  details: finding.details,
  affects: finding.affects?.map(({ name, thing }) => ({ thing, name })),
  dependsOn: finding.dependsOn,
  lost: finding.possibleCauses,
  cause: finding.cause && { check: finding.cause.check, thing: finding.cause.thing },
  acceptedUntilMs: finding.acceptedUntilMs,
  isAbsent: finding.isOutOfService,
  isPending: finding.isPending,
  isUnconfirmed: finding.isUnconfirmed,
});
