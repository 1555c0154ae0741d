import { queryOf } from '../../dashboards/built.ts';
import { type Case, toTestFile } from './cases.ts';

const verdict = (state: string) => ({ [`rackwatch_verdict{part="cluster", state="${state}"}`]: '1x10' });

const finding = (check: string, state: string, since: number) => ({
  [`rackwatch_finding{check="${check}", thing="t", name="langara", state="${state}"}`]: '1x10',
  [`rackwatch_finding_since_timestamp_seconds{check="${check}", thing="t"}`]: `${since}x10`,
});

/** A card of the web UI, with one finding. */
const incident = (title: string, state: string, rank: number, since: number, instance = 'a') => ({
  [`rackwatch_finding{instance="${instance}", check="C", thing="${title}", state="degraded"}`]: '1x10',
  [`rackwatch_finding_incident_rank{instance="${instance}", check="C", thing="${title}", incident="${title}"}`]: `${rank}x10`,
  [`rackwatch_incident_since_timestamp_seconds{instance="${instance}", incident="${title}", state="${state}", title="${title}"}`]: `${since}x10`,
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
    shows({ ...incident('old', 'broken', 2, 1), ...incident('new', 'broken', 1, 2) }, { '{fault="✗ new"}': 2000 }),
    shows({ ...incident('away', 'maintenance', 1, 1) }, { '{fault="⚒ away"}': 1000 }),
    // The second replica has missed the outage.
    shows(
      {
        ...incident('down', 'broken', 1, 2),
        ...incident('fan', 'degraded', 2, 1),
        ...incident('fan', 'degraded', 1, 1, 'b'),
      },
      { '{fault="✗ down"}': 2000 },
    ),
    {
      series: {
        'rackwatch_verdict{part="services", state="degraded"}': '1x10',
        dns_up: '0x10',
        ...finding('DnsServiceDown', 'degraded', 1),
      },
      results: [
        [queryOf('dns', 'State'), { '{}': 1 }],
        // HAProxy belongs to the same part, and is not monitored.
        [queryOf('haproxy', 'State'), {}],
      ],
    },
  );

/** Test for promtool: without the label `cluster`, the alerts of other rules are not counted. */
export const foreignAlerts = (): string =>
  toTestFile({
    series: {
      'instance:rackwatch_scrapes:success_ratio3m': '1x10',
      'ALERTS{alertname="BackupFailed", alertstate="firing", severity="critical"}': '1x10',
      'ALERTS{alertname="MemberOffline", alertstate="firing", severity="critical", component="lxd"}': '1x10',
    },
    results: [
      ...['', 'default'].map((cluster) => [queryOf('cluster', 'Critical alerts', { cluster }), { '{}': 1 }] as const),
      [queryOf('cluster', 'Warnings'), { '{}': 0 }],
      [`count(${queryOf('cluster', 'Alerts')})`, { '{}': 1 }],
      [queryOf('fleet', 'Alerts'), { '{cluster="default"}': 1 }],
      [queryOf('fleet', 'Alerts', {}, 'B'), { '{cluster="default"}': 0 }],
    ],
  });
