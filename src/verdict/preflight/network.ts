import { plural } from '../../checks/finding.ts';
import { linkId } from '../../checks/ids.ts';
import { thingId } from '../../checks/things.ts';
import { groupBy } from '../../engine/list-at.ts';
import { networkTitle } from '../../model/index-of-networks.ts';
import { currentList } from '../../model/known-list.ts';
import { currentLinks } from '../../model/links.ts';
import { meshLinks } from '../../model/mesh-links.ts';
import { gatewayRedundancies } from '../../model/redundancy/gateways.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { type Cluster, type Reboot, remainingMembers } from './reboot.ts';
import { already, holds, type Outcome } from './result.ts';
import type { Service, ServiceKind } from './service.ts';

const gateways: ServiceKind = {
  kind: 'network',
  services: 'OVN networks',
  units: 'gateway chassis',
  check: 'OvnGatewayUnbound',
  hasOnePerHost: true,
};
const linkRoles: ServiceKind = { kind: 'network', services: 'link roles', units: 'links', check: 'LinkDown' };

export function listGateways({ facts, locate, nowMs }: Cluster): readonly Service[] {
  const availability = new Map(gatewayRedundancies(facts, nowMs).map(({ available, network }) => [network, available]));
  return currentList(facts, ovnFacts, 'gateways').map(({ active, candidates, network }) => {
    const available = new Set(availability.get(network));
    const members = new Set([...candidates, ...(active ? [active] : [])].flatMap(({ member }) => member ?? []));
    return {
      of: gateways,
      title: `the network ${networkTitle(facts, network)}`,
      thing: thingId('gateway', network),
      total: Math.max(candidates.length, members.size),
      units: [...members].map((name) => ({
        name: `the chassis and uplink of ${name}`,
        thing: thingId('chassis', name),
        host: locate({ name }),
        // A chassis that lags keeps forwarding for the gateways that it has.
        works: available.has(name) || (name === active?.member ? undefined : false),
      })),
    };
  });
}

/** Each role of links, such as `wan`, needs a member on which such a link is up. */
export const listLinkRoles = ({ facts }: Cluster): readonly Service[] =>
  [...groupBy(currentLinks(facts), ({ role }) => role)]
    .filter(([role, links]) => role !== 'mesh' && new Set(links.map(({ member }) => member)).size > 1)
    // Without any carrier, the sessions and gateways on these links are the only evidence.
    .filter(([, links]) => links.every(({ up }) => up !== undefined))
    .map(([role, links]) => ({
      of: linkRoles,
      title: `the role ${role}`,
      thing: thingId('redundancy', 'link', role),
      units: links.map((link) => ({
        name: `${link.device} of ${link.member}`,
        thing: linkId(link),
        host: { name: link.member, member: link.member },
        works: link.up,
      })),
    }));

/** Tests the tunnels and mesh links between the remaining members. Their traffic may now take a detour over this one. */
export function judgePaths(reboot: Reboot): readonly Outcome[] {
  const remaining = remainingMembers(reboot);
  return remaining.size < 2 ? [] : [...judgeTunnels(reboot, remaining), ...judgeMesh(reboot, remaining)];
}

function judgeTunnels({ facts }: Reboot, remaining: ReadonlySet<string>): readonly Outcome[] {
  const tunnels = currentList(facts, ovnFacts, 'tunnels').filter(
    ({ member, peer, up }) => up !== undefined && remaining.has(member) && remaining.has(peer),
  );
  const down = tunnels.filter(({ up }) => !up);
  if (down.length === 0) return allUp(tunnels.length, 'tunnel end');
  const pairs = groupBy(down, ({ member, peer }) => [member, peer].toSorted().join(' and '));
  return [...pairs].map(([pair, [tunnel]]) =>
    already({
      check: 'OvnTunnelDown',
      thing: thingId('tunnel', tunnel?.member ?? '', tunnel?.peer ?? ''),
      text: `${pair} do not reach each other through their tunnel`,
      remedy: 'repair the network between their tunnel addresses',
    }),
  );
}

function judgeMesh({ facts }: Reboot, remaining: ReadonlySet<string>): readonly Outcome[] {
  const peers = new Map(meshLinks(facts).map((link) => [linkId(link), link.peerMember]));
  // A link with an unknown peer may lead to a remaining member.
  const links = currentLinks(facts).filter(
    (link) =>
      link.role === 'mesh' &&
      link.up !== undefined &&
      remaining.has(link.member) &&
      remaining.has(peers.get(linkId(link)) ?? link.member),
  );
  const down = links.filter(({ up }) => !up);
  if (down.length === 0) return allUp(links.length, 'mesh link');
  return down.map((link) =>
    already({
      check: 'MeshLinkDown',
      thing: linkId(link),
      text: `the mesh link ${link.device} of ${link.member} is down`,
      remedy: 'repair the link',
    }),
  );
}

const allUp = (count: number, noun: string): readonly Outcome[] =>
  count === 0 ? [] : [holds('network', `the other members have ${plural(count, noun)} up, and none down`)];
