import { texts, upOrDown } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { firingAlerts, orNoRow } from '../kit/query.ts';
import { alertColumn, job, maintenanceTexts, memberColumn, ofMembers } from '../kit/shared.ts';
import { table } from '../kit/table.ts';

/** 1: the cluster started the instances of an offline member on other members. 2: that member still has power. */
const healedTexts = texts(
  { value: 0, text: 'no', color: 'unknown' },
  { value: 1, text: '✗ yes', color: 'bad' },
  { value: 2, text: '✗ and has power', color: 'bad' },
);

export const currentState: Row = {
  title: 'Current state',
  panels: [
    table({
      title: 'Alerts',
      description: 'Firing alerts, except alerts that only mute others.',
      queries: [
        orNoRow(
          `max by (alertname, severity, member, component) (${firingAlerts('severity=~"critical|warning|info"')})`,
          `rackwatch_build_info{${job}}`,
          'severity',
        ),
      ],
      columns: [
        { field: 'severity', title: 'Severity', width: 90 },
        alertColumn,
        { ...memberColumn, width: 100 },
        { field: 'component', title: 'Component', width: 110 },
      ],
      sortBy: { title: 'Severity' },
      width: 12,
      height: 8,
    }),
    table({
      title: 'Members',
      description: 'State of each member. Members in maintenance are evacuated on purpose.',
      queries: [
        `max by (member) (rackwatch_member_maintenance{${ofMembers}})`,
        `max by (member) (rackwatch_member_reachable{${ofMembers}})`,
        `max by (member) ({__name__=~"(lxd|incus)_cluster_member_load_average", ${ofMembers}, window="5m"})`,
        `max by (member) (bmc_power_consumption_watts{${ofMembers}})`,
        `max by (member) (bmc_temperature_celsius{${ofMembers}})`,
        `max by (member, status) ({__name__=~"(lxd|incus)_cluster_member_status", ${ofMembers}} == 1)`,
        `max by (member) (rackwatch_member_healed{${ofMembers}} + rackwatch_member_healed_while_powered{${ofMembers}})`,
      ],
      columns: [
        memberColumn,
        { field: 'Value #B', title: 'Reachable', mappings: upOrDown },
        {
          field: 'Value #A',
          title: 'Maintenance',
          mappings: maintenanceTexts,
        },
        { field: 'status', title: 'Status' },
        { field: 'Value #G', title: 'Healed', mappings: healedTexts },
        { field: 'Value #C', title: 'Load', decimals: 1 },
        { field: 'Value #D', title: 'Power', unit: 'watt', decimals: 0 },
        { field: 'Value #E', title: 'Hottest', unit: 'celsius', decimals: 0 },
      ],
      width: 12,
      height: 8,
    }),
    table({
      title: 'Operations in progress',
      description:
        'Running operations of LXD or Incus by type, with the start of the oldest. One that takes hours may be stuck.',
      queries: [
        `max by (member, description) ({__name__=~"(lxd|incus)_operations_oldest_start_timestamp_seconds", ${ofMembers}}) * 1000`,
      ],
      columns: [
        memberColumn,
        { field: 'description', title: 'Operation' },
        { field: 'Value', title: 'Oldest since', unit: 'dateTimeFromNow' },
      ],
      sortBy: { title: 'Oldest since' },
      width: 12,
      height: 6,
    }),
  ],
};
