import { type DatedFinding, labelSetsOf } from '../../../src/checks/framework/finding.ts';
import { metricNamesIn } from '../../../src/checks/framework/metric-names.ts';
import type { Preflight } from '../../../src/preflight/preflight.ts';
import { alerts, rules } from '../../alerts/shipped.ts';

/** What a user sees after one read. */
export interface Observation {
  readonly isOk: boolean;
  /** Without those about the monitoring. */
  readonly findings: readonly DatedFinding[];
  readonly preflights: readonly Preflight[];
  /** The series of `/metrics`. */
  readonly series: ReadonlySet<string>;
}

/** `brief`: the last good answer is within `stale_after`. `lasting`: it may be older. `over`: all is read again. */
export type Phase = 'brief' | 'lasting' | 'over';

export const isFault = ({ state }: DatedFinding): boolean => state === 'broken' || state === 'degraded';

/** Returns a function that lists the laws that an observation breaks. The cluster has not changed since `before`. */
export function prepareLaws(before: Observation): (now: Observation, phase: Phase) => readonly string[] {
  const faults = before.findings.filter(isFault);
  const families = Map.groupBy([...before.series], familyOf);
  const alertInputs = faults.flatMap((fault) => seriesOfAlert(fault, families));
  const probes = families.get('rackwatch_probe_success') ?? [];
  return (now, phase) => [
    ...faults.flatMap((fault) => checkFault(fault, now, phase)),
    ...now.findings
      .filter((finding) => isFault(finding) && !before.findings.some(({ key }) => key === finding.key))
      .map(({ check, thing }) => `${check} has begun for ${thing}`),
    ...before.preflights.flatMap((preflight, index) => checkPreflight(preflight, now.preflights[index] as Preflight)),
    ...[...probes, ...(phase === 'lasting' ? [] : alertInputs)]
      // The delay of a pending alert may be over by now.
      .filter((one) => !now.series.has(one) && !now.series.has(one.replace('phase="pending"', 'phase="firing"')))
      .map((one) => `${one} is missing`),
    ...(phase === 'over' && before.isOk && !now.isOk ? ['the state has not recovered'] : []),
  ];
}

/** Without the texts of an outage and the explanation of an alert, which follow what is known, and restart no delay. */
export function identityOf(series: string): string {
  if (series.startsWith('rackwatch_outage_info{')) return series.replace(/,check=".*/, '}');
  return series.startsWith('rackwatch_alert{') ? series.replace(/,(explained_by|away)="[^"]*"/g, '') : series;
}

const familyOf = (series: string): string => series.replace(/\{.*/, '');

/** The series that the alert of a fault reads about its thing. A gap in one restarts its delay. */
function seriesOfAlert(fault: DatedFinding, families: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const names = metricNamesIn(expressionOf(fault.check));
  const own: Record<string, string | undefined> = { member: fault.member, ...labelSetsOf(fault)[0] };
  // Alerts use the label `component` for their routing, and rename that of the redundancy to `part`.
  const labels = Object.entries({ ...own, component: own.part }).filter(([, value]) => value);
  const isOfThing = (series: string) => {
    const shared = labels.filter(([label]) => series.includes(`{${label}=`) || series.includes(`,${label}=`));
    return (
      (shared.length > 0 || labels.length === 0) &&
      shared.every(([label, value]) => series.includes(`${label}="${value}"`))
    );
  };
  // The findings have a law of their own.
  const read = [...families.keys()].filter((name) => names.has(name) && !name.startsWith('rackwatch_finding'));
  const carriers =
    families.get('rackwatch_alert')?.filter((series) => series.includes(`{alert="${fault.check}"`)) ?? [];
  return [...carriers, ...read.flatMap((name) => families.get(name) ?? []).filter(isOfThing)];
}

/** The PromQL of an alert, and that of the recording rules that it reads. */
function expressionOf(alert: string): string {
  const { expr = '' } = alerts.find((rule) => rule.alert === alert) ?? {};
  const names = metricNamesIn(expr);
  const read = rules.filter(({ record = '' }) => names.has(record));
  return [expr, ...read.map((rule) => rule.expr)].join(' ');
}

function checkFault({ check, key, sinceMs, state }: DatedFinding, { findings }: Observation, phase: Phase): string[] {
  const current = findings.find((finding) => finding.key === key);
  if (!current) return [`${check} has ended`];
  if (current.sinceMs !== sinceMs || current.isUnconfirmed) return [`${check} has restarted`];
  const isExpected = current.state === state || (phase === 'lasting' && current.state === 'unknown');
  return isExpected ? [] : [`${check} is ${current.state}`];
}

/** A cluster with many faults has many reasons for a no. Each could be the only one, so only a new one may replace it. */
function checkPreflight(before: Preflight, now: Preflight): readonly string[] {
  const idsOf = ({ reasons }: Preflight) => reasons.map(({ check, thing }) => `${check} ${thing}`);
  if (idsOf(now).some((id) => !idsOf(before).includes(id))) return [];
  const lost = before.reasons.filter(({ check, thing }) => !idsOf(now).includes(`${check} ${thing}`));
  return lost.map(({ check }) => `preflight has lost the reason ${check}`);
}
