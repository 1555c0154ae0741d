import { steps } from '../kit/colors.ts';
import { orNoRow } from '../kit/query.ts';
import { isAnswering, job, memberColumn, ofMembers } from '../kit/shared.ts';
import { table } from '../kit/table.ts';

const DAY = 86_400;

const clockOffset = (selector: string) =>
  `max by (member) ({__name__=~"(lxd|incus)_cluster_member_clock_offset_seconds", ${selector}})`;

const certificateExpiry = (source: string, selector: string) =>
  `max by (kind, name, fingerprint) ({__name__=~"${source}_certificate_expiry_timestamp_seconds", kind!="pinned", ${selector}})`;

export const versionsAndClocks = table({
  title: 'Versions and clocks',
  description:
    'Versions and uptime of each member, to find incomplete upgrades and missing reboots. The clock is compared with the median of all members. From an offset of 5 s, the other members treat the member as offline.',
  queries: [
    `max by (member, version, kernel, os) ({__name__=~"(lxd|incus)_cluster_member_software_info", ${ofMembers}})`,
    `max by (member) ({__name__=~"(lxd|incus)_cluster_member_uptime_seconds", ${ofMembers}})`,
    `abs(${clockOffset(ofMembers)} - on() group_left() quantile(0.5, ${clockOffset(job)}))`,
  ],
  columns: [
    memberColumn,
    { field: 'version', title: 'Version' },
    { field: 'kernel', title: 'Kernel', width: 160 },
    { field: 'os', title: 'System', width: 140 },
    { field: 'Value #B', title: 'Uptime', unit: 's', decimals: 0 },
    {
      field: 'Value #C',
      title: 'Clock offset',
      unit: 's',
      decimals: 0,
      thresholds: steps([0, 'good'], [2, 'warning'], [3, 'bad']),
    },
  ],
  sortBy: { title: 'Member' },
});

export const certificates = table({
  title: 'Certificates',
  description:
    'Time until each certificate expires. After the expiry of the cluster certificate, members cannot connect to each other.',
  queries: [
    `(${certificateExpiry('(lxd|incus|ovn|rackwatch_ceph|rackwatch)', job)} or ${certificateExpiry('(bmc)', ofMembers)}) - time()`,
  ],
  columns: [
    { field: 'kind', title: 'Kind' },
    { field: 'name', title: 'Name', width: 200 },
    { field: 'fingerprint', title: 'Fingerprint', width: 130 },
    {
      field: 'Value',
      title: 'Expires in',
      unit: 's',
      decimals: 0,
      thresholds: steps([-1000 * DAY, 'bad'], [7 * DAY, 'warning'], [30 * DAY, 'good']),
    },
  ],
  sortBy: { title: 'Expires in' },
});

export const roles = table({
  title: 'Roles',
  description: 'Roles of each member. LXD or Incus reassigns the roles of an offline member to another member.',
  queries: [`max by (member, role) ({__name__=~"(lxd|incus)_cluster_member_role", ${ofMembers}}) == 1`],
  columns: [memberColumn, { field: 'role', title: 'Role', width: 150 }],
  sortBy: { title: 'Member' },
});

export const serverWarnings = table({
  title: 'Server warnings',
  description: 'Unacknowledged warnings of LXD or Incus. `lxc warning list` shows their text.',
  queries: [
    orNoRow(
      `max by (member, severity_level, warning) ({__name__=~"(lxd|incus)_warnings", ${ofMembers}}) > 0`,
      isAnswering('lxd|incus'),
      'warning',
    ),
  ],
  columns: [
    { field: 'severity_level', title: 'Severity' },
    { field: 'warning', title: 'Warning', width: 420 },
    memberColumn,
    { field: 'Value', title: 'Count', decimals: 0 },
  ],
  sortBy: { title: 'Severity' },
});
