import { colors, dashForZero, texts } from './colors.ts';
import type { PanelDefinition } from './definition.ts';
import { collapsed, type Line, line, type Row } from './layout.ts';
import { stat } from './panels.ts';
import { firingAlerts, orNoRow } from './query.ts';
import { alertColumn, job, memberColumn, memberOrNone } from './shared.ts';
import { table } from './table.ts';

export const FAULTS_TITLE = 'Faults';

const THING = 'cluster, check, thing';
const isEffect = `on(${THING}) rackwatch_finding_cause_info{${job}}`;
const since = `max by (${THING}) (rackwatch_finding_since_timestamp_seconds{${job}}) * 1000`;

const findingsOf = (selector: string, states: string, labels: string): string =>
  `max by (${THING}, ${labels}) (rackwatch_finding{${selector}, state=~"${states}"})`;

/** The faults that a dashboard shows. */
export interface FaultScope {
  /** Completes "faults of". */
  readonly subjects: string;
  readonly part?: string;
  /**
   * For a dashboard about one source: the tile shows the checks whose names match `pattern`, whatever their part, and
   * "No faults" only while `isRead` has a result.
   */
  readonly checks?: { readonly pattern: string; readonly isRead: string };
  /** Whether the variable `member` selects any number of members, or exactly one. */
  readonly members?: 'selected' | 'one';
  /** Whether to omit faults that are caused by another fault. */
  readonly causesOnly?: boolean;
}

function selectorOf({ members }: FaultScope, matcher: string | undefined): string {
  const ofMembers = members && (members === 'one' ? 'member="$member"' : memberOrNone);
  return [job, matcher, ofMembers].filter(Boolean).join(', ');
}

const ofPart = ({ part }: FaultScope) => part && `part="${part}"`;
const ofChecks = ({ checks }: FaultScope) => checks && `check=~"${checks.pattern}"`;

/** The cause of a fault can be a maintenance, which is no fault. Its effects are shown then. */
const causesAmong = (faults: string): string => `(${faults} unless ${isEffect} or on() ${faults})`;

const verdictOfScope = ({ part = 'cluster' }: FaultScope, states: string): string =>
  `rackwatch_verdict{${job}, part="${part}", state=~"${states}"} == 1`;

/** A table of the current findings with their start times. The name of each check links to its runbook. */
function faultTable(scope: FaultScope): PanelDefinition {
  const matching = (matcher: string | undefined) =>
    findingsOf(selectorOf(scope, matcher), 'broken|degraded|unknown', 'name, member, state');
  const faults = scope.checks
    ? `(${matching(ofPart(scope))} or ${matching(ofChecks(scope))})`
    : matching(ofPart(scope));
  const shown = scope.causesOnly ? causesAmong(faults) : faults;
  return table({
    title: FAULTS_TITLE,
    description: `Current faults of ${scope.subjects}${scope.causesOnly ? ', without the faults that result from them' : ''}.`,
    queries: [orNoRow(`${shown} * on(${THING}) group_left() ${since}`, verdictOfScope(scope, '.+'), 'name')],
    columns: [
      { field: 'state', title: 'State' },
      { field: 'name', title: 'Name', width: 420 },
      { ...alertColumn, field: 'check', title: 'Fault' },
      memberColumn,
      {
        field: 'Value',
        title: 'Since',
        unit: 'dateTimeFromNow',
        width: 140,
        mappings: dashForZero,
      },
    ],
    sortBy: { title: 'State' },
  });
}

/** A collapsed row with the table of faults, and further panels that are normally empty. */
export const faultRow = (scope: FaultScope, ...lines: readonly Line[]): Row =>
  collapsed(FAULTS_TITLE, line(7, faultTable(scope)), ...lines);

const marks = { broken: '✗', degraded: '△', unknown: '?' } as const;

/** A tile with the name and start of the worst fault: by state, then causes before effects, then the oldest. */
export function worstFault(scope: FaultScope): PanelDefinition {
  const selector = selectorOf(scope, ofChecks(scope) ?? ofPart(scope));
  const byState = Object.entries(marks).map(
    ([state, mark], rank) =>
      `label_replace(${2 * rank + 2} * ${findingsOf(selector, state, 'name')}, "mark", "${mark}", "", "")`,
  );
  const faults = `(${byState.join(' or ')})`;
  const ranks = `(${faults} unless ${isEffect} or ${faults} + 1)`;
  const worst = `bottomk(1, 1e13 * ${ranks} + on(${THING}) group_left() ${since}) % 1e13`;
  const named = `label_join(label_join(${worst}, "fault", ": ", "name", "check"), "fault", " ", "mark", "fault")`;
  // Faults outside the scope, and maintenance, can be the reason for another state than ok.
  const isKnown = verdictOfScope(scope, 'ok|degraded|broken');
  const withoutFault = `0 * max(${scope.checks ? `${isKnown} and on() ${scope.checks.isRead}` : isKnown})`;
  return stat({
    title: 'Worst fault',
    description: `Name and start of the most severe fault. Click it to see all faults of ${scope.subjects}.`,
    details: FAULTS_TITLE,
    queries: {
      '{{fault}}': `${named} or on() label_replace(${withoutFault}, "fault", " ", "", "")`,
    },
    unit: 'dateTimeFromNow',
    mappings: texts({ value: 0, text: '✓ No faults', color: 'good' }),
    styles: {
      '/^✗.*/': { color: colors.bad },
      '/^△.*/': { color: colors.warning },
      '/^[?].*/': { color: colors.unknown },
    },
    showNames: true,
    textSizes: { name: 16, value: 22 },
  });
}

/** @param ofMember whether the dashboard shows exactly one member */
export const alertTable = (ofMember = false): PanelDefinition =>
  table({
    title: 'Alerts',
    description: `Firing alerts${ofMember ? ' of this server' : ''}, except alerts that only mute others.`,
    queries: [
      orNoRow(
        `max by (alertname, severity, member, component) (${firingAlerts(`${ofMember ? 'member="$member", ' : ''}severity=~"critical|warning|info"`)})`,
        `rackwatch_build_info{${job}}`,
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
