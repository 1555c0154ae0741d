import { steps, upOrDown } from '../kit/colors.ts';
import { linkTraffic } from '../kit/link-traffic.ts';
import { graph } from '../kit/panels.ts';
import { percentile95 } from '../kit/query.ts';
import { job, memberColumn, ofMembers } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { portsByRole } from '../switch/selectors.ts';

const usageSteps = steps([0, 'good'], [0.7, 'warning'], [0.9, 'bad']);
const ofLinks = `${job}, member=~"$member"`;

/** Links are full duplex, so the direction with more traffic counts. */
const busierDirection = ['lxd', 'incus']
  .map((server) => ['receive', 'transmit'].map((way) => `rate(${server}_link_${way}_bytes_total{${ofLinks}}[5m])`))
  .map(([received, sent]) => `${received} > ${sent} or ${sent}`)
  .join(' or ');

const utilization = `max by (member, device, role) (${busierDirection}) / max by (member, device, role) (last_over_time({__name__=~"(lxd|incus)_link_speed_bytes_per_second", ${ofLinks}}[5m]) > 0)`;
const received = linkTraffic('receive');
const sent = linkTraffic('transmit');

export const receivedByRole = graph({
  title: 'Received by role',
  description:
    'Traffic of all members by role of the link, and traffic at the switch ports with this role. `wan` is the traffic that the provider counts.',
  queries: {
    '{{role}}': `8 * max by (role) ${received}`,
    '{{role}} at the switch': portsByRole('ifHCInOctets', job),
  },
  lines: true,
  unit: 'bps',
});

export const sentByRole = graph({
  title: 'Sent by role',
  description:
    'Traffic of all members by role of the link, and traffic at the switch ports with this role. `wan` is the traffic that the provider counts.',
  queries: {
    '{{role}}': `8 * max by (role) ${sent}`,
    '{{role}} at the switch': portsByRole('ifHCOutOctets', job),
  },
  lines: true,
  unit: 'bps',
});

export const percentile = table({
  title: '95th percentile',
  description: '95th percentile of the traffic in the selected time range, which providers use for billing.',
  queries: [`8 * max by (role) (${percentile95(received)})`, `8 * max by (role) (${percentile95(sent)})`],
  columns: [
    { field: 'role', title: 'Role' },
    { field: 'Value #A', title: 'Received', unit: 'bps', decimals: 1 },
    { field: 'Value #B', title: 'Sent', unit: 'bps', decimals: 1 },
  ],
  sortBy: { title: 'Received', descending: true },
});

export const linksByMember = table({
  title: 'Links by member',
  description: 'State of each link, its bond ports, and the usage of the busier direction in the last five minutes.',
  queries: [
    `max by (member, device, role) ({__name__=~"(lxd|incus|rackwatch)_link_up", ${ofMembers}})`,
    `min by (member, device, role) ({__name__=~"(lxd|incus|rackwatch)_link_bond_legs_up", ${ofMembers}})`,
    `max by (member, device, role) ({__name__=~"(lxd|incus)_link_bond_legs", ${ofMembers}})`,
    `8 * max by (member, device, role) ({__name__=~"(lxd|incus)_link_speed_bytes_per_second", ${ofMembers}})`,
    `max by (member, device, role) ({__name__=~"(lxd|incus)_link_mtu_bytes", ${ofMembers}})`,
    utilization,
  ],
  columns: [
    memberColumn,
    { field: 'device', title: 'Device', width: 120 },
    { field: 'role', title: 'Role', width: 80 },
    { field: 'Value #A', title: 'Link', mappings: upOrDown },
    { field: 'Value #B', title: 'Ports up' },
    { field: 'Value #C', title: 'Ports' },
    { field: 'Value #D', title: 'Speed', unit: 'bps', decimals: 0 },
    { field: 'Value #E', title: 'MTU' },
    { field: 'Value #F', title: 'Usage', unit: 'percentunit', decimals: 1, thresholds: usageSteps },
  ],
  sortBy: { title: 'Link' },
});

export const busiestLinks = graph({
  title: 'Busiest links',
  description: 'Usage of the busier direction of each link. The legend starts with the busiest ones.',
  queries: {
    '{{member}} {{device}}': utilization,
  },
  table: true,
  unit: 'percentunit',
  thresholds: usageSteps,
});
