import { colors, dashForZero, texts } from './colors.ts';
import { needsRules, type PanelDefinition } from './definition.ts';
import { collapsed, type Line, line, type Row } from './layout.ts';
import { stat } from './panels.ts';
import { firingAlerts, orNoRow } from './query.ts';
import { ALERTS_NOTE, hasRules } from './recordings.ts';
import { alertColumn, job, memberColumn, memberOrNone } from './shared.ts';
import { table } from './table.ts';
import { verdictTexts } from './verdict.ts';

export const FAULTS_TITLE = 'Faults';

const THING = 'cluster, check, thing';
const PROCESS = 'cluster, job, instance';
const INCIDENT = `${PROCESS}, incident`;
const ACTIVE = 'broken|degraded|unknown';

const causeLinks = `rackwatch_finding_cause_info{${job}}`;
const incidentRanks = `rackwatch_finding_incident_rank{${job}}`;

const incidentsSince = (states: string): string =>
  `1000 * rackwatch_incident_since_timestamp_seconds{${job}, state=~"${states}"}`;

const findingsOf = (selector: string, states: string, labels: string): string =>
  `max by (${THING}, ${labels}) (rackwatch_finding{${selector}, state=~"${states}"})`;

/** The faults that a dashboard shows. */
export interface FaultScope {
  /** Completes "faults of". */
  readonly subjects: string;
  readonly part?: string;
  /**
   * For a dashboard about one source: the tile shows the checks whose names match `pattern`, whatever their part, and
   * "OK" only while `isRead` has a result.
   */
  readonly checks?: { readonly pattern: string; readonly isRead: string };
  /** Whether the variable `member` selects any number of members, or exactly one. */
  readonly members?: 'selected' | 'one';
}

function selectorOf({ members }: FaultScope, matcher: string | undefined): string {
  const ofMembers = members && (members === 'one' ? 'member="$member"' : memberOrNone);
  return [job, matcher, ofMembers].filter(Boolean).join(', ');
}

const ofPart = ({ part }: FaultScope) => part && `part="${part}"`;
const ofChecks = ({ checks }: FaultScope) => checks && `check=~"${checks.pattern}"`;

const verdictOfScope = ({ part = 'cluster' }: FaultScope, states: string): string =>
  `rackwatch_verdict{${job}, part="${part}", state=~"${states}"} == 1`;

/** Copies the labels `check` and `thing` from one prefix to another. */
const copyThing = (expr: string, from: string, to: string): string =>
  `label_join(label_join(${expr}, "${to}check", "", "${from}check"), "${to}thing", "", "${from}thing")`;

/** Replaces each effect with its cause, which can be in another part. An effect of an accepted fault stays. */
function causesOf(faults: string): string {
  const all = findingsOf(job, ACTIVE, 'name, member');
  const explained = `(${causeLinks} and on(cluster, cause_check, cause_thing) ${copyThing(all, '', 'cause_')})`;
  const links = `group by (cluster, cause_check, cause_thing) (${causeLinks} and on(${THING}) ${faults})`;
  return `(${faults} unless on(${THING}) ${explained} or ${all} and on(${THING}) ${copyThing(links, 'cause_', '')})`;
}

/**
 * The start of each finding, with the state and title of its incident.
 * `topk` prevents duplicates, because replicas can disagree, and old titles linger after a restart of Prometheus.
 */
function describeFindings(): string {
  const incidents = `topk by (${INCIDENT}) (1, ${incidentsSince('.+')})`;
  const titled = `max by (${THING}, state, title) (0 * ${incidentRanks} + on(${INCIDENT}) group_left(state, title) ${incidents})`;
  return `topk by (${THING}) (1, ${titled})`;
}

/** A table of the current causes with their incidents. The name of each check links to its runbook. */
function faultTable(scope: FaultScope): PanelDefinition {
  const matching = (matcher: string | undefined) => findingsOf(selectorOf(scope, matcher), ACTIVE, 'name, member');
  const faults = scope.checks
    ? `(${matching(ofPart(scope))} or ${matching(ofChecks(scope))})`
    : matching(ofPart(scope));
  const rows = `${causesOf(faults)} * on(${THING}) group_left(state, title) ${describeFindings()}`;
  return table({
    title: FAULTS_TITLE,
    description: `Current faults of ${scope.subjects}, except accepted ones. If a fault results from another one, the table shows only that cause.`,
    queries: [orNoRow(rows, verdictOfScope(scope, '.+'), 'name')],
    columns: [
      { field: 'state', title: 'State', width: 100 },
      { field: 'name', title: 'Name', width: 200 },
      { field: 'title', title: 'Incident', width: 620 },
      { ...alertColumn, field: 'check', title: 'Fault' },
      memberColumn,
      {
        field: 'Value',
        title: 'Since',
        unit: 'dateTimeFromNow',
        width: 120,
        mappings: dashForZero,
      },
    ],
    sortBy: { title: 'State' },
  });
}

/** A collapsed row with the table of faults, and further panels that are normally empty. */
export const faultRow = (scope: FaultScope, ...lines: readonly Line[]): Row =>
  collapsed(FAULTS_TITLE, line(7, faultTable(scope)), ...lines);

/** The worst first. */
const looks = [
  { state: 'broken', mark: '✗', color: colors.bad },
  { state: 'degraded', mark: '△', color: colors.warning },
  { state: 'unknown', mark: '?', color: colors.unknown },
  { state: 'maintenance', mark: '⚒', color: colors.neutral },
  { state: 'accepted', mark: 'Accepted:', color: colors.unknown },
] as const;

/** Larger than any time in milliseconds, so that one number can hold both a rank and a time. */
const RANK_STEP = '1e13';

/** Follows the values of `verdictTexts`. */
const ACCEPTED = 4;

const withMark = (expr: string, mark: string): string => `label_replace(${expr}, "mark", "${mark}", "", "")`;

/** The first card in the web UI that has one of these findings. If replicas disagree, the worst state wins. */
function firstIncident(selector: string): string {
  const findings = `rackwatch_finding{${selector}, state!="info"}`;
  const first = `bottomk by (${PROCESS}) (1, ${incidentRanks} and on(${THING}) ${findings})`;
  const byState = looks.map(({ mark, state }, rank) =>
    withMark(`${rank} * ${RANK_STEP} + ${incidentsSince(state)}`, mark),
  );
  return `bottomk(1, (${byState.join(' or ')}) and on(${INCIDENT}) ${first}) % ${RANK_STEP}`;
}

/** The value 0 while the absence of faults is known. Faults outside the scope can be the reason for another state than ok. */
function withoutFault(scope: FaultScope): string {
  const isKnown = verdictOfScope(scope, 'ok|degraded|broken');
  return `0 * max(${scope.checks ? `${isKnown} and on() ${scope.checks.isRead}` : isKnown})`;
}

export const clusterFaults: FaultScope = { subjects: 'the cluster' };

const namedFault = `label_join(${firstIncident(job)}, "fault", " ", "mark", "title")`;

export const worstFault = stat({
  title: 'Worst fault',
  description: 'Title and start of the most severe incident, as in the web UI. Click it to see all faults.',
  details: FAULTS_TITLE,
  queries: { '{{fault}}': `${namedFault} or on() label_replace(${withoutFault(clusterFaults)}, "fault", " ", "", "")` },
  unit: 'dateTimeFromNow',
  mappings: texts({ value: 0, text: '✓ No faults', color: 'good' }),
  styles: Object.fromEntries(looks.map(({ color, mark }) => [`/^${mark.replace('?', '[?]')}.*/`, { color }])),
  showNames: true,
  textSizes: { name: 14, value: 16 },
});

/** A tile with the worst state of any finding in the scope. */
export function stateOf(scope: FaultScope): PanelDefinition {
  const selector = selectorOf(scope, ofChecks(scope) ?? ofPart(scope));
  const ranked = Object.entries({ broken: 3, degraded: 1, unknown: 2, accepted: ACCEPTED }).map(
    ([state, value]) => `${value} * max(rackwatch_finding{${selector}, state="${state}"})`,
  );
  return stat({
    title: 'State',
    description: `Worst state of ${scope.subjects}. Click it to see the faults.`,
    details: FAULTS_TITLE,
    queries: { state: [...ranked, withoutFault(scope)].join(' or ') },
    mappings: [...verdictTexts, ...texts({ value: ACCEPTED, text: 'Accepted fault', color: 'unknown' })],
  });
}

/** @param ofMember whether the dashboard shows exactly one member */
export const alertTable = (ofMember = false): PanelDefinition =>
  table({
    title: 'Alerts',
    description: `Firing alerts${ofMember ? ' of this server' : ''}, except those with the severity none. ${ALERTS_NOTE}`,
    needs: needsRules,
    queries: [
      orNoRow(
        `max by (alertname, severity, member, component) (${firingAlerts(`${ofMember ? 'member="$member", ' : ''}severity=~"critical|warning|info"`)})`,
        hasRules,
        'severity',
      ),
    ],
    columns: [
      { field: 'severity', title: 'Severity' },
      alertColumn,
      memberColumn,
      { field: 'component', title: 'Component' },
    ],
    sortBy: { title: 'Severity' },
  });
