import { queryOf } from '../../dashboards/built.ts';
import { toTestFile } from './cases.ts';

/** A member with four CPUs, and an instance that uses one of them. @param busySeconds in a minute, by scope */
const member = (name: string, scope: string, busySeconds: string) => ({
  [`rackwatch_member_cpus{member="${name}"}`]: '4x10',
  [`rackwatch_member_cpu_seconds_total{member="${name}", scope="${scope}"}`]: `600+${busySeconds}`,
  [`rackwatch_instance_cpu_seconds_total{member="${name}", project="p", name="on-${name}"}`]: '600+60x10',
});

/** A host that is busy for three quarters of the time. */
const node = (labels: string) =>
  Object.fromEntries(
    Object.entries({ user: 45, iowait: 5, idle: 10 }).map(([mode, seconds]) => [
      `node_cpu_seconds_total{${labels}, cpu="0", mode="${mode}"}`,
      `600+${seconds}x10`,
    ]),
  );

const inPercent = (expr: string) => `round(100 * (${expr}))`;

/** Test for promtool: the CPU usage is that of the host, or else the sum of the instances with a mark. */
export const hostCpu = (): string =>
  toTestFile({
    series: {
      ...{ ...member('read', 'host', '180x10'), ...node('member="read", job="node"') },
      ...{ ...member('scraped', 'instances', '60x10'), ...node('member="scraped", job="node"') },
      ...member('without', 'instances', '60x10'),
      ...member('dead', 'host', '180x7 stale'),
      ...node('instance="not-a-member"'),
    },
    results: [
      [
        inPercent(queryOf('overview', 'CPU', { __rate_interval: '2m' })),
        {
          '{member="read", scope="host"}': 75,
          '{member="scraped", scope="instances"}': 25,
          '{member="without", scope="instances"}': 25,
        },
      ],
      [inPercent(queryOf('overview', 'CPU', {}, 'B')), { '{member="scraped"}': 75 }],
      [inPercent(queryOf('server', 'CPU', { member: 'read' })), { '{scope="host"}': 75 }],
      [inPercent(queryOf('server', 'CPU', { member: 'read' }, 'B')), { '{}': 25 }],
      [inPercent(queryOf('server', 'CPU', { member: 'without' })), { '{scope="instances"}': 25 }],
      [queryOf('server', 'CPU', { member: 'without' }, 'B'), {}],
      [queryOf('server', 'CPU', { member: 'dead', __rate_interval: '2m' }), {}],
    ],
  });

const memoryOf = (name: string) => ({
  [`rackwatch_member_memory_total_bytes{member="${name}"}`]: '1000x10',
  [`rackwatch_instance_memory_used_bytes{member="${name}", project="p", name="on-${name}"}`]: '100x10',
});

/** Test for promtool: the used memory is that of the host, its upper bound, or else the marked sum of the instances. */
export const hostMemory = (): string =>
  toTestFile({
    series: {
      ...{ ...memoryOf('fresh'), ...memoryOf('frozen'), ...memoryOf('zfs') },
      'rackwatch_member_memory_used_bytes{member="fresh"}': '500x10',
      'rackwatch_member_memory_used_upper_bound_bytes{member="zfs"}': '900x10',
      'rackwatch_instance_memory_used_bytes{member="frozen", project="p", name="c"}': '100x10',
    },
    results: [
      [inPercent(queryOf('overview', 'RAM')), { '{member="fresh"}': 50, '{member="zfs"}': 90 }],
      [inPercent(queryOf('overview', 'RAM', {}, 'B')), { '{member="frozen"}': 20 }],
      [inPercent(queryOf('fleet', 'RAM')), { '{cluster="default"}': 70 }],
      [queryOf('server', 'Memory', { member: 'fresh' }), { '{}': 500 }],
      [queryOf('server', 'Memory', { member: 'fresh' }, 'C'), {}],
      [queryOf('server', 'Memory', { member: 'frozen' }, 'C'), { '{}': 200 }],
    ],
  });

/** Test for promtool: a link whose state only a switch or node_exporter knows is counted. */
export const witnessedLink = (): string =>
  toTestFile({
    series: {
      'rackwatch_target_up{source="incus"}': '1x10',
      'rackwatch_link_up{member="a", device="eth0", role="uplink"}': '0x10',
      'incus_link_bond_legs{member="a", device="bond0", role="mesh"}': '2x10',
      'rackwatch_link_bond_legs_up{member="a", device="bond0", role="mesh"}': '1x10',
    },
    results: [
      [queryOf('network', 'Links down'), { '{}': 1 }],
      [queryOf('network', 'Bond ports down'), { '{}': 1 }],
    ],
  });

/** Test for promtool: the instances and the router of a member that does not answer are down on every dashboard. */
export const deadMember = (): string =>
  toTestFile({
    series: {
      'rackwatch_target_up{source="lxd"}': '1x10',
      'rackwatch_target_up{source="frr", target="frr2"}': '0x10',
      'frr_status_up{router="frr1"}': '1x10',
      'lxd_instance_info{project="p", name="web", member="dead"}': '1x10',
      'lxd_instance_state{project="p", name="web", state="error"}': '1x10',
    },
    results: [
      [queryOf('cluster', 'Instances down'), { '{}': 1 }],
      [queryOf('routing', 'Routers unreachable'), { '{}': 1 }],
      [queryOf('instances', 'Down'), { '{}': 1 }],
      [queryOf('server', 'Instances', { member: 'dead' }, 'B'), { '{project="p", name="web"}': 1 }],
      [queryOf('instance', 'Expected state', { project: 'p', name: 'web' }), { '{}': 1 }],
    ],
  });
