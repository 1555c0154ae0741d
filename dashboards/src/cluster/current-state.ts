import { dashForZero, texts, upOrDown } from '../kit/colors.ts';
import { orNoRow } from '../kit/query.ts';
import { serverPowerOf, temperaturesOf } from '../kit/sensors.ts';
import { isAnswering, maintenanceTexts, memberColumn, ofMembers } from '../kit/shared.ts';
import { table } from '../kit/table.ts';

/** 1: the cluster started the instances of an offline member on other members. 2: that member still has power. */
const healedTexts = texts(
  { value: 0, text: 'no', color: 'unknown' },
  { value: 1, text: '✗ yes', color: 'bad' },
  { value: 2, text: '✗ yes, still on', color: 'bad' },
);

export const members = table({
  title: 'Members',
  description:
    'State of each member. Members in maintenance are evacuated on purpose. “Failed over” means that cluster healing has started the instances of an offline member elsewhere.',
  queries: [
    `max by (member) (rackwatch_member_maintenance{${ofMembers}})`,
    `max by (member) (rackwatch_member_reachable{${ofMembers}})`,
    `max by (member) ({__name__=~"(lxd|incus)_cluster_member_load_average", ${ofMembers}, window="5m"})`,
    serverPowerOf(ofMembers),
    `max by (member) (${temperaturesOf(ofMembers)})`,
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
    { field: 'status', title: 'Status', width: 90 },
    { field: 'Value #G', title: 'Failed over', mappings: healedTexts },
    { field: 'Value #C', title: 'Load', decimals: 1 },
    { field: 'Value #D', title: 'Power', unit: 'watt', decimals: 0 },
    { field: 'Value #E', title: 'Hottest', unit: 'celsius', decimals: 0 },
  ],
});

export const operationsInProgress = table({
  title: 'Operations in progress',
  description:
    'Running operations of LXD or Incus by type, with the start of the oldest. One that takes hours may be stuck.',
  queries: [
    orNoRow(
      `max by (member, description) ({__name__=~"(lxd|incus)_operations_oldest_start_timestamp_seconds", ${ofMembers}}) * 1000`,
      isAnswering('lxd|incus'),
      'description',
    ),
  ],
  columns: [
    memberColumn,
    { field: 'description', title: 'Operation', width: 240 },
    { field: 'Value', title: 'Oldest since', unit: 'dateTimeFromNow', width: 130, mappings: dashForZero },
  ],
  sortBy: { title: 'Oldest since' },
});
