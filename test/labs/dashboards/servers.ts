import { queryOf } from '../../dashboards/built.ts';
import { toTestFile } from './cases.ts';

/** A member with four CPUs, and an instance that uses one of them. */
const member = (name: string, reachable = '1x10') => ({
  [`rackwatch_member_reachable{member="${name}"}`]: reachable,
  [`lxd_cluster_member_cpus{member="${name}"}`]: '4x10',
  [`rackwatch_instance_cpu_seconds_total{member="${name}", project="p", name="on-${name}"}`]: '600+60x10',
});

/** A host that is busy for three quarters of the time. */
const node = (labels: string, end = 'x10') =>
  Object.fromEntries(
    Object.entries({ user: 45, iowait: 5, idle: 10 }).map(([mode, seconds]) => [
      `node_cpu_seconds_total{${labels}, cpu="0", mode="${mode}"}`,
      `600+${seconds}${end}`,
    ]),
  );

/** promtool cannot compare NaN, so it becomes -1. */
const inPercent = (expr: string) => `round(100 * (${expr}) >= 0) or 0 * group without () (${expr}) - 1`;

/** Test for promtool: the CPU usage is that of the host, or else the sum of the instances with a mark. */
export const hostCpu = (): string =>
  toTestFile({
    series: {
      ...{ ...member('exporter'), ...node('member="exporter", job="node"') },
      ...{ ...member('relayed'), ...node('member="relayed", instance="a"'), ...node('member="relayed", instance="b"') },
      ...{ ...member('dead', '1x7 0x2'), ...node('member="dead"', 'x7 stale') },
      ...member('without'),
      ...node('instance="not-a-member"'),
    },
    results: [
      [
        inPercent(queryOf('overview', 'CPU')),
        {
          '{member="exporter"}': 75,
          '{member="relayed"}': 75,
          '{member="dead"}': -1,
          '{member="without", scope="(instances)"}': 25,
        },
      ],
      [
        inPercent(queryOf('server', 'CPU', { member: 'relayed' })),
        { '{scope="host"}': 75, '{scope="sum of instances"}': 25 },
      ],
      [inPercent(queryOf('server', 'CPU', { member: 'without' })), { '{scope="sum of instances"}': 25 }],
    ],
  });

const memoryOf = (name: string) => ({
  ...member(name),
  [`incus_cluster_member_memory_total_bytes{member="${name}"}`]: '1000x10',
  [`rackwatch_instance_memory_used_bytes{member="${name}", project="p", name="on-${name}"}`]: '100x10',
});

/** Test for promtool: the used memory is that of rackwatch, of the server, of node_exporter, or else the marked sum of the instances. */
export const hostMemory = (): string =>
  toTestFile({
    series: {
      ...{
        ...memoryOf('fresh'),
        ...memoryOf('exporter'),
        ...memoryOf('frozen'),
        ...memoryOf('zfs'),
        ...memoryOf('arc'),
      },
      'incus_cluster_member_memory_used_bytes{member="fresh"}': '500x10',
      'node_memory_MemTotal_bytes{member="exporter", job="node"}': '1000x10',
      'node_memory_MemAvailable_bytes{member="exporter", job="node"}': '600x10',
      'incus_cluster_member_memory_used_bytes{member="zfs"}': '970x10',
      'rackwatch_member_memory_used_bytes{member="zfs"}': '560x10',
      'rackwatch_member_memory_total_bytes{member="zfs"}': '800x10',
      'node_memory_MemTotal_bytes{member="arc", job="node"}': '1000x10',
      'node_memory_MemAvailable_bytes{member="arc", job="node"}': '30x10',
      'node_zfs_arc_size{member="arc", job="node"}': '400x10',
      'rackwatch_instance_memory_used_bytes{member="frozen", project="p", name="c"}': '100x10',
      'node_zfs_arc_c_min{member="arc", job="node"}': '30x10',
    },
    results: [
      [
        inPercent(queryOf('overview', 'RAM')),
        {
          '{member="fresh"}': 50,
          '{member="exporter"}': 40,
          '{member="zfs"}': 70,
          '{member="arc"}': 60,
          '{member="frozen", scope="(instances)"}': 20,
        },
      ],
      [queryOf('server', 'Memory', { member: 'exporter' }), { '{}': 400 }],
      [queryOf('server', 'Memory', { member: 'frozen' }), { '{scope="(instances)"}': 200 }],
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

/** Test for promtool: a panel has a series for each member and no others, because Grafana colours them by position. */
export const serverColors = (): string =>
  toTestFile({
    series: {
      ...{ ...member('a'), ...member('b') },
      'bmc_power_consumption_watts{member="another-host"}': '1x10',
      'bmc_power_consumption_watts{member="b"}': '2x10',
    },
    results: [
      [inPercent(queryOf('overview', 'Power')), { '{member="a"}': -1, '{member="b"}': 200 }],
      [queryOf('overview', 'Fans'), {}],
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
