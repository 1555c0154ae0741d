import type { ClusterPart } from '../engine/cluster-part.ts';
import { type Component, type RedundancyRow, tolerated } from '../insights/redundancy/row.ts';
import { enumerate, type Finding, findingKey, onMember } from './finding.ts';
import { thingId } from './things.ts';

interface ComponentProfile {
  readonly part: ClusterPart;
  readonly unit: string;
  /** The plural, if it is irregular. */
  readonly units?: string;
  /** Prefixes of the ids of things whose faults can explain a missing unit. */
  readonly things: (row: RedundancyRow) => string | readonly string[];
}

/** Name of the server or switch with the power supplies or fans. Rows of switches have no member. */
const ownerOf = ({ member = '', name = '' }: RedundancyRow): string => member || name.split(' ')[0] || '';

const profiles: Readonly<Record<Component, ComponentProfile>> = {
  psu: {
    part: 'hardware',
    unit: 'power supply',
    units: 'power supplies',
    things: (row) => `supply.${ownerOf(row)}.`,
  },
  fan: { part: 'hardware', unit: 'fan', things: (row) => `fan.${ownerOf(row)}.` },
  bond_leg: {
    part: 'network',
    unit: 'bond leg',
    // Rows of switches have no member.
    things: ({ member, name = '' }) => (member ? `link.${member}.${name}` : `port.${name.split(' ')[0]}.`),
  },
  mesh_link: { part: 'network', unit: 'mesh link', things: ({ member = '' }) => `link.${member}.` },
  // A switch counts as lost if no link over it is up.
  switch: { part: 'network', unit: 'switch', units: 'switches', things: () => 'link.' },
  ceph_mon: { part: 'storage', unit: 'Ceph monitor', things: () => 'mon.' },
  ceph_mgr: {
    part: 'storage',
    unit: 'Ceph manager',
    things: () => ['mgr.', 'server.', 'missing.ceph.cluster.manager.'],
  },
  ceph_mds: {
    part: 'storage',
    unit: 'MDS',
    units: 'MDS',
    things: ({ name = '' }) => [`filesystem.${name}`, 'server.', 'missing.ceph.cluster.mds.'],
  },
  ceph_osd_host: { part: 'storage', unit: 'OSD host', things: () => 'osd.' },
  ovn_nb: { part: 'network', unit: 'northbound database server', things: () => 'northbound.' },
  ovn_sb: { part: 'network', unit: 'southbound database server', things: () => 'southbound.' },
  ovn_northd: { part: 'network', unit: 'ovn-northd', units: 'ovn-northd', things: () => 'northd.' },
  ovn_gateway: {
    part: 'network',
    unit: 'gateway chassis',
    units: 'gateway chassis',
    things: ({ name = '' }) => ['controller.', 'missing.ovn.ovn.chassis.', 'server.', 'link.', `gateway.${name}`],
  },
  lxd_voter: { part: 'members', unit: 'database voter', things: () => 'server.' },
  vrrp_backup: {
    part: 'routing',
    unit: 'VRRP router',
    // The name is `VRID/ADDRESS`.
    things: ({ name = '' }) => ['target.frr.', `vrrp.${name.replace('/', '.')}`],
  },
  bgp_transit: { part: 'routing', unit: 'transit peer', things: () => 'session.' },
  anycast_origin: {
    part: 'routing',
    unit: 'anycast origin',
    things: ({ lost = [] }) =>
      lost.flatMap((instance) =>
        ['instance', 'dns.authoritative', 'dns.resolver'].map((kind) => `${kind}.${instance.project}.${instance.name}`),
      ),
  },
  backend: {
    part: 'services',
    unit: 'server of a backend',
    units: 'servers of a backend',
    things: ({ name = '' }) => `backend.${name}`,
  },
};

/**
 * Reports components with fewer units than required. A component that has enough units, but fewer than expected, is
 * only reported if no other finding explains the missing units. Components of one kind with the same counts, such as
 * the gateways of all networks, share a finding, unless only some of them are explained.
 */
export function redundancyFindings(rows: readonly RedundancyRow[], findings: readonly Finding[]): readonly Finding[] {
  const groups = new Map<string, Group>();
  for (const row of rows) {
    const isBelowMinimum = tolerated(row) < 0;
    if (row.current >= row.expected && !isBelowMinimum) continue;
    const prefixes = [profiles[row.component].things(row)].flat();
    const unitFindings = findings.filter(
      (finding) => mayLoseUnit(finding) && prefixes.some((prefix) => matchesPrefix(finding.thing, prefix)),
    );
    if (!isBelowMinimum && unitFindings.length > 0) continue;
    const lost = unitFindings.filter(({ state }) => state !== 'unknown').map(({ thing }) => thing);
    // Units with an unknown state may work, and be enough to reach the minimum.
    const isUnknown = row.current + unitFindings.length - lost.length >= row.minimum;
    const { component, current, expected, member = '', minimum } = row;
    const key = [component, member, current, expected, minimum, isUnknown, lost.length > 0].join(' ');
    const group = groups.get(key) ?? { rows: [], lost: [], isUnknown };
    groups.set(key, group);
    group.rows.push(row);
    group.lost.push(...lost);
  }
  const described = [...groups.values()].map((group) => ({ group, finding: describeGroup(group) }));
  const keys = described.map(({ finding }) => findingKey(finding));
  return described.map(({ finding, group }) => {
    const isDuplicateKey = keys.filter((key) => key === findingKey(finding)).length > 1;
    return isDuplicateKey ? { ...finding, thing: `${finding.thing}.${namesOf(group).toSorted()[0]}` } : finding;
  });
}

/** Whether the finding can mean a lost unit. Servers, instances and OSDs still work unless it has `isAbsent`. */
const mayLoseUnit = ({ isAbsent, state, thing }: Finding): boolean =>
  state === 'unknown' || (state !== 'info' && (isAbsent === true || !/^(server|instance|osd)\./.test(thing)));

/** Compares whole segments of ids: `backend.app` matches itself and `backend.app.s1`, but not `backend.app2`. */
const matchesPrefix = (thing: string, prefix: string): boolean =>
  thing === prefix || thing.startsWith(prefix.endsWith('.') ? prefix : `${prefix}.`);

interface Group {
  readonly rows: RedundancyRow[];
  /** Things whose fault explains the loss. */
  readonly lost: string[];
  readonly isUnknown: boolean;
}

const namesOf = ({ rows }: Group): readonly string[] => rows.flatMap(({ name }) => name ?? []);

function describeGroup(group: Group): Finding {
  const { isUnknown, lost, rows } = group;
  const first = rows[0] as RedundancyRow;
  const { component, member } = first;
  const names = namesOf(group);
  // A failed bond is not an outage by itself, because the member can have other links.
  const isBroken = tolerated(first) < 0 && component !== 'bond_leg';
  const keys = [component, ...(member === undefined ? [] : [member]), ...(names.length === 1 ? names : [])];
  return {
    check: isBroken ? 'RedundancyBelowMinimum' : 'RedundancyExhausted',
    part: profiles[component].part,
    state: !isBroken ? 'degraded' : isUnknown ? 'unknown' : 'broken',
    thing: thingId('redundancy', ...keys),
    name: keys.join(' '),
    text: describeRow(first, names),
    lost,
    ...(member === undefined ? {} : { member }),
  };
}

function describeRow(
  { component, current, expected, member, minimum }: RedundancyRow,
  names: readonly string[],
): string {
  const { unit, units = `${unit}s` } = profiles[component];
  const required = current < minimum ? ` (${minimum} needed)` : '';
  const subject = names.length > 0 ? ` for ${enumerate(names)}` : '';
  return `${current} of ${expected} ${expected === 1 ? unit : units} ${current === 1 ? 'works' : 'work'}${required}${subject}${onMember(member)}`;
}
