import type { DatedFinding } from '../../checks/framework/finding.ts';
import type { Incident } from '../../verdict/incidents/incidents.ts';
import type { PartVerdict, Verdict } from '../../verdict/incidents/verdict.ts';

type State = 'broken' | 'degraded' | 'unknown' | 'ok';
type Part = 'members' | 'hardware' | 'storage' | 'network' | 'routing' | 'instances' | 'services' | 'watching';

/** The body of `/api/verdict`. Fields keep their names, and states and parts their values. Times are Unix milliseconds. */
export interface VerdictResponse {
  readonly state: State;
  /** The state is `degraded` or `unknown` only because of a maintenance. */
  readonly isMaintenance: boolean;
  readonly headline: string;
  readonly sentence: string;
  readonly sinceMs: number;
  /** The worst first. */
  readonly incidents: readonly IncidentResponse[];
  /** The incidents as the cards show them, with one entry for the same fault of several things. */
  readonly groups: readonly IncidentResponse[];
  /** Grouped like `groups`. They are in neither list above, and don't affect `state`. */
  readonly acceptedOutages: readonly IncidentResponse[];
  /** Those in force, whether or not their faults are active. */
  readonly acceptances?:
    | readonly {
        readonly check: string;
        readonly thing: string;
        readonly untilMs: number;
        readonly endsWithFault: boolean;
        readonly endsAfterRecovery: boolean;
      }[]
    | undefined;
  /** `thing` is the id of an instance or a server, or `everything`. */
  readonly plannedWork?:
    | readonly { readonly thing: string; readonly name: string; readonly untilMs: number }[]
    | undefined;
  /** The layers that the cluster uses. `unread`: no source reads it, and `not_monitored` does not list it. */
  readonly layers: readonly {
    readonly layer: string;
    readonly title: string;
    readonly evidence: string;
    readonly coverage: 'read' | 'unread' | 'declared';
  }[];
  readonly verified: readonly string[];
  readonly notVerified: readonly (Readonly<Record<'source' | 'subject' | 'reason' | 'remedy', string>> & {
    readonly alerts: readonly string[];
  })[];
  readonly parts: readonly PartResponse[];
  /** The parts that no configured source covers. */
  readonly unwatched: readonly Part[];
}

interface IncidentResponse {
  readonly key: string;
  readonly state: State;
  readonly isMaintenance: boolean;
  readonly title: string;
  readonly worstEffect?: string | undefined;
  readonly sinceMs: number;
  readonly cause: FindingResponse;
  /** `cause`, and equal faults of other things. */
  readonly causes: readonly { readonly check: string; readonly thing: string }[];
  /** `Description` describes these three texts. */
  readonly where?: string | undefined;
  readonly affected?: string | undefined;
  readonly hint?: string | undefined;
  readonly acceptedUntilMs?: number | undefined;
  /** The keys of all its findings but `cause`. */
  readonly effects: readonly string[];
}

interface PartResponse {
  readonly part: Part;
  readonly state: State;
  readonly isMaintenance: boolean;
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
  readonly hint?: string | undefined;
  readonly details?: readonly string[] | undefined;
  readonly affects?: readonly { readonly thing: string; readonly name: string }[] | undefined;
  readonly dependsOn?: readonly string[] | undefined;
  readonly lost?: readonly string[] | undefined;
  readonly cause?: { readonly check: string; readonly thing: string } | undefined;
  readonly acceptedUntilMs?: number | undefined;
  readonly isAbsent?: boolean | undefined;
  readonly isPending?: boolean | undefined;
  readonly isUnconfirmed?: true | undefined;
  /** Set while its facts cannot be read: when they were last read. */
  readonly lastReadAtMs?: number | undefined;
  readonly isMaintenance?: true | undefined;
}

export const toVerdictResponse = (
  verdict: Omit<Verdict, 'allIncidents' | 'availability' | 'states'>,
): VerdictResponse => ({
  state: verdict.state,
  isMaintenance: verdict.isMaintenance,
  headline: verdict.headline,
  sentence: verdict.sentence,
  sinceMs: verdict.sinceMs,
  incidents: verdict.incidents.map(toIncidentResponse),
  groups: verdict.groups.map(toIncidentResponse),
  acceptedOutages: verdict.acceptedOutages.map(toIncidentResponse),
  acceptances: verdict.acceptances?.map(
    ({ check, endsAfterRecovery = false, endsWithFault = false, thing, untilMs }) => ({
      check,
      thing,
      untilMs,
      endsWithFault: endsWithFault && !endsAfterRecovery,
      endsAfterRecovery,
    }),
  ),
  plannedWork: verdict.plannedWork?.map(({ name, thing, untilMs }) => ({ thing, name, untilMs })),
  layers: verdict.layers.map(({ coverage, evidence, layer, title }) => ({ layer, title, evidence, coverage })),
  verified: verdict.verified.map(({ text }) => text),
  notVerified: verdict.notVerified.map(({ alerts, reason, remedy, source, subject }) => ({
    source,
    subject,
    reason,
    remedy,
    alerts,
  })),
  parts: verdict.parts.map(toPartResponse),
  unwatched: verdict.unwatched,
});

const toIncidentResponse = (incident: Incident): IncidentResponse => ({
  key: incident.key,
  state: incident.state,
  isMaintenance: incident.isMaintenance,
  title: incident.title,
  worstEffect: incident.worstEffect,
  sinceMs: incident.sinceMs,
  cause: toFindingResponse(incident.cause),
  causes: incident.causes.map(({ check, thing }) => ({ check, thing })),
  where: incident.where,
  affected: incident.affected || undefined,
  hint: incident.hint,
  acceptedUntilMs: incident.acceptedUntilMs,
  effects: incident.findings.filter((finding) => finding !== incident.cause).map(({ key }) => key),
});

const toPartResponse = ({ findings, isMaintenance, part, sentence, sinceMs, state }: PartVerdict): PartResponse => ({
  part,
  state,
  isMaintenance,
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
  hint: finding.hint,
  details: finding.details,
  affects: finding.affects?.map(({ name, thing }) => ({ thing, name })),
  dependsOn: finding.dependsOn,
  lost: finding.possibleCauses,
  cause: finding.cause && { check: finding.cause.check, thing: finding.cause.thing },
  acceptedUntilMs: finding.acceptedUntilMs,
  isAbsent: finding.isOutOfService,
  isPending: finding.awaitsFirstRead,
  isUnconfirmed: finding.isUnconfirmed,
  lastReadAtMs: finding.oldEvidence?.readAtMs,
  isMaintenance: finding.isMaintenance,
});
