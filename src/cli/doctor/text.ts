import { enumerate } from '../../checks/framework/finding.ts';
import { sum } from '../../engine/lists.ts';
import { type JoinName, joinDescriptions } from '../../model/members/joins/misses.ts';
import type { NextFailure } from '../../model/redundancy/next-failure/next-failure.ts';
import {
  describeMemberLoss,
  describeOsdLoss,
  describeRedundancy,
} from '../../model/redundancy/next-failure/next-failure-text.ts';
import { describeCheck } from '../../model/storage/ceph-checks.ts';
import type { UnconfiguredSource } from '../alerts/not-configured.ts';
import { alignColumns, type Line, red, renderSections, section, wrapNames } from '../layout.ts';
import type { Duplicate } from './duplicates.ts';
import { cellsOfProbe } from './probes.ts';
import type {
  AlertsThatCannotFire,
  HealthCheck,
  JoinReport,
  Missing,
  NotVerifiedReport,
  Report,
  TargetReport,
  UnreportedValues,
} from './report.ts';
import { isMismatch } from './report.ts';
import { describeSeries } from './series.ts';
import { forSingleServer } from './single-server.ts';
import { describeUnmatched, type UnmatchedLine } from './unmatched/line.ts';
import type { WithoutInput } from './without-input.ts';

interface Options {
  readonly colour: boolean;
  /** Omits what cannot apply to one server, and the sections without a result. */
  readonly isSingleServer?: boolean;
}

export function renderReport(full: Report, { colour: hasColour, isSingleServer = false }: Options): string {
  const report = isSingleServer ? forSingleServer(full) : full;
  const ifEmpty = (text: string) => (isSingleServer ? undefined : text);
  const { joins, next_failure: nextFailure, series } = report;
  // The section "Missing data" has the others.
  const notVerified = report.not_verified.filter((item) => !report.untold.some(({ remedy }) => remedy === item.remedy));
  const sections = [
    [summarize(report), describeVerdict(report)],
    describeTargets(report.targets),
    section(
      'Notifications',
      [...report.notifications, ...report.not_applied, ...report.rules].flatMap(({ problem, remedy }) => [
        red(`  ${problem}`),
        `    ${remedy}.`,
      ]),
    ),
    section('Series that Prometheus has twice', report.duplicates.flatMap(describeDuplicate)),
    section('Probes', describeProbes(report.probes)),
    section('Layers in use that rackwatch does not read', report.layers.flatMap(describeLayer)),
    section('Not configured', report.not_configured.map(describeNotConfigured)),
    section('Lines of the configuration that match nothing', report.unmatched.flatMap(describeUnmatchedLine)),
    section(
      'Missing data',
      [...report.missing.flatMap(describeMissing), ...report.untold.flatMap(describeUnreported)],
      ifEmpty('None: every collector of every reachable target succeeded.'),
    ),
    section('Not verified', notVerified.flatMap(describeNotVerified)),
    section('Alerts that cannot fire', report.idle_alerts.flatMap(describeCannotFire)),
    section('Alerts and panels without data in this cluster', describeWithoutInput(report.without_input)),
    section('Health checks of Ceph', report.health_checks.flatMap(describeHealthCheck)),
    section(
      'Names matched between systems',
      describeJoins(joins),
      ifEmpty('None: this needs LXD or Incus and another source.'),
    ),
    section(
      'Impact of the next failure',
      describeNextFailure(nextFailure),
      ifEmpty(nextFailure.known ? 'None found.' : 'Unknown: no source provides redundancy data.'),
    ),
    section(
      `Series for Prometheus: ${series.exported}`,
      describeSeries(series).map((line) => `  ${line}`),
    ),
  ];
  return renderSections(sections, hasColour);
}

function summarize(report: Report): Line {
  const { idle_alerts, joins, missing, not_configured, ok, targets, unmatched, untold } = report;
  const sources = not_configured.map(({ source }) => source);
  const unread = report.layers.flatMap(({ coverage, title }) => (coverage === 'unread' ? title : []));
  const suffix = [...listSentence('In use and not monitored', unread), ...listSentence('Not configured', sources)].join(
    '',
  );
  const alertNames = new Set([...idle_alerts, ...untold].flatMap(({ alerts }) => alerts));
  const cannotFirePhrase = countPhrase(alertNames.size, 'alert cannot fire', 'alerts cannot fire');
  if (ok) {
    const notVerifiedPhrase = countPhrase(report.not_verified.length, 'item is not verified', 'items are not verified');
    const text = ['OK: every configured target was reached and read', ...cannotFirePhrase, ...notVerifiedPhrase].join(
      '; ',
    );
    return { colour: 'green', text: `${text}.${suffix}` };
  }
  const addresses = targets.flatMap(({ unreached_addresses }) => unreached_addresses);
  const unmatchedNameCount = joins.filter(isMismatch).reduce((sum, { missed }) => sum + missed, 0);
  const problems = [
    ...countPhrase(targets.filter(({ reached }) => !reached).length, `of ${targets.length} targets not reached`),
    ...countPhrase(addresses.length, 'address not reached', 'addresses not reached'),
    ...countPhrase(missing.length, 'collector without data', 'collectors without data'),
    ...countPhrase(unmatched.length, 'configuration line without a match', 'configuration lines without a match'),
    ...cannotFirePhrase,
    ...countPhrase(unmatchedNameCount, 'name without a match', 'names without a match'),
  ];
  if (report.notifications.length > 0) problems.push('notifications cannot arrive');
  if (report.not_applied.length > 0) problems.push('the configuration is not applied');
  return red(`NOT OK: ${problems.join(', ')}.${suffix}`);
}

const listSentence = (title: string, names: readonly string[]): string[] =>
  names.length === 0 ? [] : [` ${title}: ${names.join(', ')}.`];

/** Returns `['2 alerts']`, or an empty list for 0. */
const countPhrase = (number: number, singular: string, plural = singular): string[] =>
  number === 0 ? [] : [`${number} ${number === 1 ? singular : plural}`];

const describeVerdict = ({ verdict: { accepted_outages, sentence, state } }: Report): Line => ({
  colour: state === 'ok' && !accepted_outages ? 'green' : 'red',
  text: `State: ${sentence}`,
});

function describeLayer({ coverage, evidence, layer, source, title }: Report['layers'][number]): readonly Line[] {
  if (coverage === 'read') return [];
  if (coverage === 'declared') return [`  ${title}, used by ${evidence}: listed in \`not_monitored\``];
  const configure = source === null ? 'rackwatch has no source for it:' : `configure the source \`${source}\`, or`;
  return [red(`  ${title}, used by ${evidence}: ${configure} add ${layer} to \`not_monitored\``)];
}

function describeTargets(targets: readonly TargetReport[]): readonly Line[] {
  if (targets.length === 0) return ['The configuration has no source.'];
  const [header = '', ...rows] = alignColumns([
    ['SOURCE', 'TARGET', 'REACHED', 'VERSION', 'CLOCK OFFSET', 'TOOK', ''],
    ...targets.map((target) => [
      target.source,
      target.target,
      target.reached ? 'yes' : 'NO',
      target.version ?? '–',
      describeClockOffset(target.clock_offset_seconds),
      target.took_seconds === null ? '–' : `${target.took_seconds.toFixed(2)} s`,
      target.reached ? '' : `${target.reason} (${target.code})`,
    ]),
  ]);
  return [
    { colour: 'bold', text: header },
    ...rows.map((row, index) => (targets[index]?.reached ? row : red(row))),
    ...targets.flatMap(({ source, unreached_addresses: addresses }) =>
      addresses.map(({ address, cause, code }) =>
        red(`${source}: no answer from ${address} (${code})${cause === undefined ? '' : `: ${cause}`}`),
      ),
    ),
    ...targets.flatMap(({ advice, source, target }) => advice.map((sentence) => `${source}: ${target}: ${sentence}`)),
    ...describeVersionMismatches(targets),
  ];
}

const describeProbes = (probes: Report['probes']): readonly Line[] =>
  alignColumns(probes.map(cellsOfProbe)).map((row, index) => (probes[index]?.result === 'fails' ? red(row) : row));

/** Offsets up to this value can result from rounding: the protocols have a resolution of one second. */
const MAX_CLOCK_OFFSET_SECONDS = 2;

function describeClockOffset(seconds: number | null): string {
  if (seconds === null) return '–';
  const sign = seconds > 0 ? '+' : '';
  return Math.abs(seconds) > MAX_CLOCK_OFFSET_SECONDS ? `${sign}${seconds} s (large)` : `${sign}${seconds} s`;
}

const sourcesRequiringOneVersion = ['lxd', 'incus', 'frr'];

const describeVersionMismatches = (targets: readonly TargetReport[]): string[] =>
  sourcesRequiringOneVersion.flatMap((source) => {
    const versions = new Set(targets.flatMap((target) => (target.source === source ? (target.version ?? []) : [])));
    return versions.size > 1 ? [`${source}: versions differ: ${[...versions].join(', ')}`] : [];
  });

function describeNotConfigured({ alerts, panels, source }: UnconfiguredSource): string {
  const panelCount = sum(Object.values(panels));
  const dashboards = Object.keys(panels).join(', ');
  const counts = [
    ...countPhrase(alerts.length, 'alert', 'alerts'),
    ...countPhrase(panelCount, `panel of ${dashboards}`, `panels of ${dashboards}`),
  ];
  return `  ${source}${counts.length > 0 ? `: no data for ${counts.join(', ')}` : ''}`;
}

const describeUnmatchedLine = (line: UnmatchedLine): Line[] => [
  red(`  ${describeUnmatched(line)}`),
  ...(line.alerts.length === 0 ? [] : ['    alerts that cannot fire:', ...wrapNames(line.alerts, '      ')]),
];

const errorSummaries: Readonly<Partial<Record<Missing['code'], string>>> = {
  auth: 'authentication failed',
  forbidden: 'permission denied',
  unsupported: 'not supported by this version',
};

function describeMissing({ code, collector, lost, reason, source, targets }: Missing): Line[] {
  const targetsSuffix = targets.length === 0 ? '' : ` of ${targets.join(', ')}`;
  return [
    red(`  ${source}: ${collector}${targetsSuffix}: ${errorSummaries[code] ?? 'failed'} (${code})`),
    `    missing: ${lost}`,
    `    reason:  ${reason}`,
  ];
}

const describeUnreported = ({ alerts, remedy, source, target, what }: UnreportedValues): string[] => [
  `  ${source}: ${target} does not report ${what}`,
  `    to enable:   ${remedy}`,
  ...(alerts.length === 0 ? [] : [`    cannot fire: ${alerts.join(', ')}`]),
];

const describeNotVerified = ({ alerts, reason, remedy, source, subject }: NotVerifiedReport): string[] => [
  `  ${source}: ${subject}`,
  `    reason:    ${reason}`,
  `    to verify: ${remedy}`,
  ...(alerts.length === 0 ? [] : [`    affects:   ${enumerate(alerts, 5)}`]),
];

function describeCannotFire({ alerts, intended, reason, source }: AlertsThatCannotFire): Line[] {
  const headline = `  ${source}: ${reason}`;
  return [intended ? headline : red(headline), ...wrapNames(alerts, '    ')];
}

function describeWithoutInput({ alerts, panels }: WithoutInput): string[] {
  const panelCounts = Object.entries(panels).map(([name, titles]) => `${titles.length} in dashboard ${name}`);
  return [
    ...(alerts.length === 0 ? [] : ['  alerts:', ...wrapNames(alerts, '    ')]),
    ...(panelCounts.length === 0 ? [] : ['  panels:', ...wrapNames(panelCounts, '    ')]),
  ];
}

function describeHealthCheck({ check: name, muted, summary, ...check }: HealthCheck): Line[] {
  const [headline, ...details] = describeCheck({ ...check, name, muted: muted === true, summary: summary ?? '' });
  return [muted ? `  ${headline}` : red(`  ${headline}`), ...details.map((line) => `    ${line}`)];
}

/** Hints for mismatches. */
const remedies: Readonly<Partial<Record<JoinName, string>>> = {
  chassis_member: 'set members: { <member>: { chassis: … } } if OVN has another name for the host',
  osd_member: 'set members: { <member>: { ceph_host: … } } if Ceph has another name for the host',
  image_instance: 'Ceph lists a deleted image for some minutes; rbd ls POOL shows whether it still exists',
  bmc_member: 'set sources.bmc.targets[].member to the name of an LXD member',
};

function describeJoins(joins: readonly JoinReport[]): Line[] {
  const rows = alignColumns(
    joins.map(({ join, missed, total }) => [join, `${total - missed} of ${total}`, joinDescriptions[join]]),
  );
  return joins.flatMap((report, index): Line[] => {
    const { join, missed, names } = report;
    if (missed === 0) return [`  ${rows[index]}`];
    const overflowLine = missed > names.length ? [`and ${missed - names.length} more`] : [];
    const remedy = remedies[join];
    return [
      isMismatch(report) ? red(`  ${rows[index]}`) : `  ${rows[index]}`,
      ...[...names, ...overflowLine].map((name) => `    no match: ${name}`),
      ...(remedy === undefined ? [] : [`    ${remedy}`]),
    ];
  });
}

const describeNextFailure = (nextFailure: NextFailure): Line[] =>
  [
    ...nextFailure.redundancy.map(describeRedundancy),
    ...nextFailure.member_loss.map(describeMemberLoss),
    ...nextFailure.osd_loss.map(describeOsdLoss),
  ].map((line) => red(`  ${line}`));

const describeDuplicate = ({ jobs, remedy, source }: Duplicate): string[] => [
  `  ${source}_*: from rackwatch, and from the ${jobs.length === 1 ? 'job' : 'jobs'} ${enumerate(jobs)}`,
  `    ${remedy}.`,
];
