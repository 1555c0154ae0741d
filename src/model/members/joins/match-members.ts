import type { FactsView } from '../../../engine/insight.ts';
import type { MemberNames } from '../../../engine/source.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { type ChassisFacts, ovnFacts } from '../../../sources/ovn/facts.ts';
import { currentList, knownList } from '../../known-list.ts';
import { knownInstancePorts } from '../../network/index-of-networks.ts';
import { createLocator } from '../../redundancy/survival/hosts.ts';
import { listMemberAddresses } from '../../redundancy/survival/server-members.ts';
import { membersByName } from '../index-of-members.ts';

type Names = ReadonlyMap<string, string>;

/**
 * Finds the members of the chassis and Ceph hosts that neither their name nor the configuration has matched.
 * @param earlier the matches that the sources already use. They are checked again, because instances move.
 */
export function matchMembers(facts: FactsView, earlier: MemberNames): MemberNames {
  if (membersByName(facts).size === 0) return new Map();
  return new Map([
    [ovnFacts.source, matchChassis(facts, earlier.get(ovnFacts.source))],
    [cephFacts.source, matchCephHosts(facts, earlier.get(cephFacts.source))],
  ]);
}

/** The common value if all defined values are equal, and otherwise undefined. */
function unanimous(values: readonly (string | undefined)[]): string | undefined {
  const [first, ...others] = new Set(values.filter((value) => value !== undefined));
  return others.length === 0 ? first : undefined;
}

export const shortName = (name: string): string => name.toLowerCase().replace(/\..*/, '');

/** IncusOS uses the UUID of the board as the host name. Some vendors give all boards the same UUID. */
function memberByName(facts: FactsView, name: string): string | undefined {
  const boards = facts.of(lxdFacts).filter(({ facts: { boardUuid } }) => boardUuid === shortName(name));
  const namesakes = [...membersByName(facts).keys()].filter((member) => shortName(member) === shortName(name));
  return unanimous(namesakes) ?? unanimous(boards.map(({ target }) => target));
}

export const memberByAddress = (facts: FactsView, addresses: readonly (string | undefined)[]): string | undefined =>
  unanimous(
    listMemberAddresses(facts)
      .filter(({ address }) => addresses.includes(address) && !/^(127\.|::1$)/.test(address))
      .map(({ member }) => member),
  );

/** The keys are system-ids, because cloned hosts can have the same host name. */
function matchChassis(facts: FactsView, earlier: Names | undefined): Names {
  const all = knownList(facts, ovnFacts, 'chassis') ?? [];
  const isSettled = ({ chassis, member }: ChassisFacts) => membersByName(facts).has(member) && !earlier?.has(chassis);
  const claims = all.map((row) => ({ ...row, claim: isSettled(row) ? row.member : findMemberOfChassis(facts, row) }));
  const matches = claims.flatMap((row) => {
    if (isSettled(row)) return [];
    // A host's old chassis has the same host name, but may have nothing else that identifies the member.
    const namesakes = claims.filter(({ hostname }) => hostname && hostname === row.hostname);
    const member = row.claim ?? unanimous(namesakes.map(({ claim }) => claim));
    const isContested = claims.some(({ claim, hostname }) => claim === member && hostname !== row.hostname);
    return member === undefined || isContested ? [] : [[row.chassis, member] as const];
  });
  return new Map(matches);
}

function findMemberOfChassis(facts: FactsView, { chassis, encapAddresses, hostname = '' }: ChassisFacts) {
  const byInstances = () =>
    // Instances may have moved since LXD last answered.
    currentList(facts, lxdFacts, 'instances').length === 0
      ? undefined
      : unanimous(
          knownInstancePorts(facts)
            .filter((port) => port.chassis === chassis)
            .map(({ instance }) => instance?.member),
        );
  const member =
    memberByName(facts, hostname) ??
    memberByName(facts, chassis) ??
    memberByAddress(facts, encapAddresses) ??
    byInstances();
  return member !== undefined && membersByName(facts).has(member) ? member : undefined;
}

function matchCephHosts(facts: FactsView, earlier: Names | undefined): Names {
  const daemons: readonly { member: string; host?: string | undefined; address?: string | undefined }[] = facts
    .of(cephFacts)
    .flatMap(({ facts: { mdss = [], mgrs = [], mons, osds = [] } }) => [
      ...osds,
      ...(mons?.mons ?? []),
      ...mgrs,
      ...mdss,
    ]);
  const open = daemons.filter(
    ({ host = '', member }) => member !== '' && (!membersByName(facts).has(member) || earlier?.has(host)),
  );
  const matches = [...Map.groupBy(open, ({ host, member }) => host ?? member)].flatMap(([host, onHost]) => {
    const addresses = onHost.flatMap(({ address }) => address ?? []);
    const member =
      memberByName(facts, host) ?? memberByAddress(facts, addresses) ?? memberByInstance(facts, host, addresses);
    return member === undefined ? [] : [[host, member] as const];
  });
  return new Map(matches);
}

/**
 * Ignores an instance whose addresses don't match, because it merely shares its name with a host outside the cluster.
 */
function memberByInstance(facts: FactsView, name: string, addresses: readonly string[]): string | undefined {
  const { instance } = createLocator(facts, {})({ name, address: addresses[0] });
  const known = instance?.nics.flatMap((nic) => nic.addresses) ?? [];
  const isOther = known.length > 0 && addresses.length > 0 && !addresses.some((address) => known.includes(address));
  return isOther ? undefined : instance?.member;
}
