import { cpuUsed } from '../instances/selectors.ts';
import { steps, texts, upOrDown, yesIsGood } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { graph, stat } from '../kit/panels.ts';
import { firingAlerts, orNoRow } from '../kit/query.ts';
import { alertColumn, maintenanceTexts } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';

const memoryUsed = `max({__name__=~"(lxd|incus)_cluster_member_memory_used_bytes", ${selected}}) / max({__name__=~"(lxd|incus)_cluster_member_memory_total_bytes", ${selected}})`;

export const state: Row = {
  title: 'Current state',
  panels: [
    stat({
      title: 'Reachable',
      description: 'Whether rackwatch reaches the server directly.',
      queries: { answers: `max(rackwatch_member_reachable{${selected}})` },
      width: 4,
      mappings: upOrDown,
    }),
    stat({
      title: 'Chassis',
      description: 'Whether the server is switched on, according to its BMC.',
      queries: { power: `max(bmc_chassis_power_on{${selected}})` },
      width: 4,
      mappings: texts({ value: 1, text: '✓ on', color: 'good' }, { value: 0, text: '✗ off', color: 'bad' }),
    }),
    stat({
      title: 'Maintenance',
      description: 'Whether the member is evacuated for maintenance.',
      queries: { maintenance: `max(rackwatch_member_maintenance{${selected}})` },
      width: 4,
      mappings: maintenanceTexts,
    }),
    stat({
      title: 'Others can replace it',
      description:
        'Whether the cluster survives the loss of this member: the others need memory for its instances, a copy of all data, quorums and gateways.',
      queries: { survives: `min(rackwatch_survives_member_loss{${selected}, resource!="storage_recovery"})` },
      width: 4,
      mappings: yesIsGood,
    }),
    stat({
      title: 'Memory in use',
      description: 'Memory usage of the host without page cache.',
      queries: { memory: memoryUsed },
      unit: 'percentunit',
      decimals: 0,
      width: 4,
      thresholds: steps([0, 'good'], [0.85, 'warning'], [0.95, 'bad']),
    }),
    stat({
      title: 'Uptime',
      description: 'Time since the host was started.',
      queries: { uptime: `max({__name__=~"(lxd|incus)_cluster_member_uptime_seconds", ${selected}})` },
      unit: 's',
      decimals: 0,
      width: 4,
    }),
    table({
      title: 'Alerts',
      description: 'Firing alerts of this server, except alerts that only mute others.',
      queries: [
        orNoRow(
          `max by (alertname, severity, component) (${firingAlerts('member="$member", severity=~"critical|warning|info"')})`,
          `rackwatch_member_reachable{${selected}}`,
          'severity',
        ),
      ],
      columns: [
        { field: 'severity', title: 'Severity', width: 90 },
        alertColumn,
        { field: 'component', title: 'Component', width: 130 },
      ],
      sortBy: { title: 'Severity' },
      width: 8,
    }),
    graph({
      title: 'Load and processors',
      description: 'Load average over five minutes, CPU usage of the instances on this server, and number of CPUs.',
      queries: {
        load: `max({__name__=~"(lxd|incus)_cluster_member_load_average", ${selected}, window="5m"})`,
        'used by instances': cpuUsed(selected, '$__rate_interval', 'member'),
        CPUs: `max({__name__=~"(lxd|incus)_cluster_member_cpus", ${selected}})`,
      },
      width: 8,
    }),
    graph({
      title: 'Memory',
      description: 'Used memory of the host without page cache, and total memory.',
      queries: {
        'in use': `max({__name__=~"(lxd|incus)_cluster_member_memory_used_bytes", ${selected}})`,
        total: `max({__name__=~"(lxd|incus)_cluster_member_memory_total_bytes", ${selected}})`,
      },
      unit: 'bytes',
      width: 8,
    }),
  ],
};
