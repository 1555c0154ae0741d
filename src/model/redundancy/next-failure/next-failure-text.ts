import type { MemberLoss, OsdLoss, Redundancy } from './next-failure.ts';

export function describeRedundancy(row: Redundancy): string {
  const { component, current, expected, faults_tolerated: tolerated, member, minimum, name } = row;
  const subject = [component, member, row.title ?? name].filter((word) => word !== null).join(' ');
  // The minimum of fans is usually a guess.
  if (component === 'fan' && tolerated === 0) return `${subject}: ${current} of ${expected} working: no spare is known`;
  const impact = tolerated < 0 ? 'this is an outage' : 'the next failure is an outage';
  return `${subject}: ${current} of ${expected} working, ${minimum} needed: ${impact}`;
}

export function describeMemberLoss({
  margin_bytes,
  margin_ratio,
  member,
  name,
  resource,
  servers_needed: needed,
}: MemberLoss): string {
  const suffix = name === null ? '' : ` (${name})`;
  if (needed !== undefined && needed > 1)
    return `without ${member}: a copy stays missing${suffix}, because ${needed} copies need ${needed} servers`;
  return `without ${member}: ${describeLossEffect(resource, name)}${describeMargin(margin_bytes, margin_ratio)}`;
}

export const describeLossEffect = (resource: string, name: string | null): string =>
  `${lossTexts[resource] ?? `${resource} does not survive`}${name === null ? '' : ` (${name})`}`;

/** The effect of the loss, by resource. Other resources get a generic text. */
const lossTexts: Readonly<Record<string, string>> = {
  memory: 'no memory for its instances elsewhere',
  storage_availability: 'a pool is not available',
  storage_recovery: 'its data cannot be recovered elsewhere',
  gateways: 'networks have no gateway',
  backend: 'a load balancer has no server left',
  lxd_quorum: 'LXD has no quorum',
  ceph_quorum: 'Ceph has no quorum',
  ovn_nb_quorum: 'the northbound database has no quorum',
  ovn_sb_quorum: 'the southbound database has no quorum',
};

export function describeOsdLoss({ device_class, margin_bytes, member, osd }: OsdLoss): string {
  const origin = [device_class, member === null ? null : `on ${member}`].filter((word) => word !== null).join(' ');
  return `without osd.${osd}${origin === '' ? '' : ` (${origin})`}: its data cannot be recovered elsewhere${describeMargin(margin_bytes, null)}`;
}

/** Only describes shortages, because a positive margin next to another failure would be misleading. */
function describeMargin(bytes: number | null, ratio: number | null): string {
  if (bytes !== null && bytes < 0) return `, ${formatBytes(-bytes)} short`;
  if (ratio !== null && ratio < 0) return `, ${Math.round(-ratio * 100)} % short`;
  return '';
}

const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

function formatBytes(bytes: number): string {
  const power = Math.min(Math.max(0, Math.floor(Math.log2(bytes) / 10)), units.length - 1);
  const value = bytes / 1024 ** power;
  return `${power === 0 ? Math.round(value) : value.toFixed(1)} ${units[power]}`;
}
