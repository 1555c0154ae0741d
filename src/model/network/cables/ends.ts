import type { FactsView } from '../../../engine/insight.ts';
import { type HostPortFacts, type LinkFacts, lxdFacts } from '../../../sources/lxd/facts.ts';
import type { NeighborFacts, SwitchPortFacts } from '../../../sources/switch/facts.ts';
import { findName } from '../../find-name.ts';
import { currentList } from '../../known-list.ts';
import { describeMembers } from '../../members/joins/member-names.ts';

/** The end of a cable at a member. */
export interface CableEnd {
  readonly member: string;
  /** Name of the network interface, or `bmc`. Empty if unknown. */
  readonly device: string;
  readonly isUp?: boolean | undefined;
  /** The bond that `device` belongs to. */
  readonly bond?: string;
}

interface Port extends HostPortFacts {
  readonly bond?: string;
}

/**
 * Returns two functions that find the member's port connected to a switch port. One uses the host name or MAC address
 * that the neighbour advertises. The other uses the description of the switch port, such as `abydos eno1`.
 */
export function createEndFinder(facts: FactsView) {
  const members = describeMembers(facts);
  const memberNames = members.map(({ member }) => member);
  const portsByMember = listPorts(facts);
  const portsOf = (member: string) => portsByMember.get(member) ?? [];

  const byNeighbor = ({ hwaddrs, name, port: device }: NeighborFacts): CableEnd | undefined => {
    const portsWithAddress = (member: string) => portsOf(member).filter(({ hwaddr = '' }) => hwaddrs.includes(hwaddr));
    const member =
      members.find(({ hostname, member }) => matchesHost(name, member) || matchesHost(name, hostname))?.member ??
      // Some network cards send LLDP from their firmware, with a MAC address but no host name.
      memberNames.find((candidate) => portsWithAddress(candidate).length > 0);
    if (member === undefined) return undefined;
    const [port, ...others] = portsWithAddress(member);
    return toEnd(
      member,
      portsOf(member).find((candidate) => candidate.device === device) ?? (others.length === 0 ? port : undefined),
    );
  };

  return {
    byNeighbors: (neighbors: readonly NeighborFacts[]): CableEnd | undefined => {
      const ends = neighbors.flatMap((neighbor) => byNeighbor(neighbor) ?? []);
      return ends.find(({ device }) => device !== '') ?? ends[0];
    },
    byDescription: ({ ifAlias, role }: SwitchPortFacts): CableEnd | undefined => {
      const member = findName(ifAlias, memberNames);
      if (member === undefined) return undefined;
      const ports = portsOf(member);
      const name = findName(
        ifAlias,
        ports.map(({ device }) => device),
      );
      if (name === undefined && role === 'bmc') return { member, device: 'bmc' };
      const port = ports.find(({ device }) => device === name);
      return toEnd(member, port);
    },
  };
}

function toEnd(member: string, port: Port | undefined): CableEnd {
  if (!port) return { member, device: '' };
  const { bond, device, up: isUp } = port;
  return { member, device, isUp, ...(bond === undefined ? {} : { bond }) };
}

/** Ports by member. A port is only listed once, even if it has several VLANs. */
function listPorts(facts: FactsView): ReadonlyMap<string, readonly Port[]> {
  const byMember = new Map<string, Map<string, Port>>();
  for (const link of [...currentList(facts, lxdFacts, 'links'), ...currentList(facts, lxdFacts, 'lowerBonds')]) {
    const ports = byMember.getOrInsertComputed(link.member, () => new Map<string, Port>());
    for (const port of link.ports) ports.set(port.device, { ...ports.get(port.device), ...port, ...bondField(link) });
  }
  return new Map([...byMember].map(([member, ports]) => [member, [...ports.values()]]));
}

const bondField = ({ bondLegs, device }: LinkFacts) => (bondLegs === undefined ? {} : { bond: device });

/** Ignores the case and the domain: `abydos.example.net` matches `abydos`. */
const matchesHost = (reported: string, known: string): boolean => {
  const [fullName, name] = [reported.toLowerCase(), known.toLowerCase()];
  return name !== '' && (fullName === name || fullName.startsWith(`${name}.`));
};
