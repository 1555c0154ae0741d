import type { FactsView } from '../../engine/insight.ts';
import { networkTitle } from '../../model/network/index-of-networks.ts';
import { createMemberLookup, type ServerMembers } from '../../model/redundancy/survival/server-members.ts';
import { thingOf } from '../../model/things.ts';
import {
  type DatabaseFacts,
  type DatabaseServerFacts,
  type GatewayFacts,
  ovnFacts,
  type TunnelFacts,
} from '../../sources/ovn/facts.ts';
import type { PlacedItem } from './storage-items.ts';

/** The database servers and the tunnels. */
export function ovnItems(facts: FactsView, serverMembers: ServerMembers): PlacedItem[] {
  const memberOf = createMemberLookup(facts, serverMembers);
  return facts
    .of(ovnFacts)
    .flatMap(({ facts: { databases = [], tunnels = [] } }) => [
      ...databases.flatMap((database) => databaseItems(database, memberOf)),
      ...tunnelItems(tunnels),
    ]);
}

export const gatewayItems = (facts: FactsView): PlacedItem[] =>
  facts
    .of(ovnFacts)
    .flatMap(({ facts: { gateways = [] } }) =>
      gateways.map((gateway) => gatewayItem(gateway, networkTitle(facts, gateway.network))),
    );

const databaseLabels = { northbound: 'NB', southbound: 'SB' } as const;

const databaseItems = (
  { db, servers }: DatabaseFacts,
  memberOf: (server: string) => string | undefined,
): PlacedItem[] =>
  servers.map((server) => ({
    member: memberOf(server.server) ?? '',
    item: {
      thing: thingOf(db, server.server),
      kind: db,
      name: `${db} database ${server.server}`,
      label: `${databaseLabels[db]}${server.leader ? ' ★' : ''}`,
      status: databaseStatus(server),
      details: [['Server', server.server]],
    },
  }));

function databaseStatus({ connected, leader, model, up }: DatabaseServerFacts): string {
  if (!up) return 'does not answer';
  if (connected === false) return 'out of quorum';
  return leader ? 'leader' : (model ?? 'up');
}

const gatewayItem = ({ active, network }: GatewayFacts, title: string): PlacedItem => ({
  member: active?.member ?? '',
  item: {
    thing: thingOf('gateway', network),
    kind: 'gateway',
    variables: { network },
    name: `gateway of ${title}`,
    label: `gw ${title}`,
    status: active ? `on ${active.member}` : 'not active on any member',
    details: [
      ['Network', title],
      ['Name in OVN', title === network ? undefined : network],
    ],
  },
});

/** One item for all tunnels of a member. Tunnels without BFD have no state and are left out. */
function tunnelItems(tunnels: readonly TunnelFacts[]): PlacedItem[] {
  const byMember = new Map<string, TunnelFacts[]>();
  for (const tunnel of tunnels) if (tunnel.up !== undefined) byMember.getOrInsert(tunnel.member, []).push(tunnel);
  return [...byMember].map(([member, memberTunnels]) => {
    const unreachable = memberTunnels.filter(({ up }) => !up).map(({ peer }) => peer);
    const upOfTotal = `${memberTunnels.length - unreachable.length}/${memberTunnels.length}`;
    return {
      member,
      item: {
        thing: thingOf('tunnel', member),
        kind: 'tunnel',
        label: `tunnels ${upOfTotal}`,
        name: `tunnels of ${member}`,
        status: `${upOfTotal} up`,
        details: [['Unreachable peers', unreachable.join(', ')]],
      },
    };
  });
}
