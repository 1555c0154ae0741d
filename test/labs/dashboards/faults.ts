import { queryOf } from '../../dashboards/built.ts';
import { type Case, toTestFile } from './cases.ts';

const verdict = (state: string) => ({ [`rackwatch_verdict{part="cluster", state="${state}"}`]: '1x10' });

const finding = (check: string, state: string, since: number, cause?: string) => ({
  [`rackwatch_finding{check="${check}", thing="t", name="langara", state="${state}"}`]: '1x10',
  [`rackwatch_finding_since_timestamp_seconds{check="${check}", thing="t"}`]: `${since}x10`,
  ...(cause ? { [`rackwatch_finding_cause_info{check="${check}", thing="t", cause_check="${cause}"}`]: '1x10' } : {}),
});

const tile = `max by (fault) (${queryOf('overview', 'Worst fault')})`;
const shows = (series: Case['series'], values: Readonly<Record<string, number>>): Case => ({
  series,
  results: [[tile, values]],
});

/** Test for promtool: the tile names the worst fault and its start, and shows "No faults" only if the state is known. */
export const worstFault = (): string =>
  toTestFile(
    shows({ ...verdict('ok'), ...finding('Note', 'info', 1) }, { '{fault=" "}': 0 }),
    shows(verdict('unknown'), {}),
    shows({}, {}),
    {
      series: {
        'rackwatch_verdict{part="services", state="degraded"}': '1x10',
        dns_up: '0x10',
        ...finding('DnsServiceDown', 'degraded', 1),
      },
      results: [
        [`max by (fault) (${queryOf('dns', 'Worst fault')})`, { '{fault="△ langara: DnsServiceDown"}': 1000 }],
        // HAProxy belongs to the same part, and is not monitored.
        [queryOf('haproxy', 'Worst fault'), {}],
      ],
    },
    shows(
      {
        ...finding('Old', 'degraded', 1),
        ...finding('Effect', 'broken', 2, 'Cause'),
        ...finding('Cause', 'broken', 1_800_000_000),
      },
      { '{fault="✗ langara: Cause"}': 1_800_000_000_000 },
    ),
    shows(
      { ...finding('Cause', 'degraded', 1), ...finding('Effect', 'broken', 2, 'Cause') },
      { '{fault="✗ langara: Effect"}': 2000 },
    ),
    shows(
      { ...finding('Silent', 'unknown', 1), ...finding('Old', 'degraded', 2), ...finding('New', 'degraded', 3) },
      { '{fault="△ langara: Old"}': 2000 },
    ),
  );

/** Test for promtool: without the label `cluster`, the alerts of other rules in the same Prometheus are not counted. */
export const foreignAlerts = (): string =>
  toTestFile({
    series: {
      ...verdict('broken'),
      'ALERTS{alertname="BackupFailed", alertstate="firing", severity="critical"}': '1x10',
      'ALERTS{alertname="MemberOffline", alertstate="firing", severity="critical", component="lxd"}': '1x10',
    },
    results: [
      ...['', 'default'].map((cluster) => [queryOf('cluster', 'Critical alerts', { cluster }), { '{}': 1 }] as const),
      [queryOf('fleet', 'Alerts'), { '{cluster="default"}': 1 }],
      [queryOf('fleet', 'Alerts', {}, 'B'), { '{cluster="default"}': 0 }],
    ],
  });
