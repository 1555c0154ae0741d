import { counter, type Emit, gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import type { OvnSettings } from '../config.ts';
import {
  type GatewayCandidate,
  type GatewayFacts,
  isRedirectOfSwitch,
  networkOfExternalPort,
  type OvnFacts,
  type RouterFacts,
} from '../facts.ts';
import { memberOf } from '../lxd-names.ts';
import type { Southbound } from '../southbound.ts';
import { withFqdnMembers } from './member-names.ts';
import { createRevisionCache } from './revision-cache.ts';

const candidateLabels = ['network', 'chassis', 'member'] as const;

const active = gauge('ovn_gateway_active', {
  help: '1 if the gateway of the network is on this chassis, 0 for other candidates.',
  labels: candidateLabels,
});
const priority = gauge('ovn_gateway_priority', {
  help: 'Priority of the chassis for the gateway.',
  labels: candidateLabels,
});
const onPreferred = gauge('ovn_gateway_on_preferred_chassis', {
  help: '1 if the gateway is on a chassis with the highest priority, 0 if not.',
  labels: ['network'],
});
const unbound = gauge('ovn_gateway_unbound', {
  help: '1 if the gateway is not bound to any chassis, 0 if it is.',
  labels: ['network'],
});
const moves = counter('ovn_gateway_moves_total', {
  help: 'Moves of the gateway to another chassis.',
  labels: ['network'],
});

export const gateways: OvnCollector = {
  name: 'gateways',
  help: 'Chassis of each gateway, with priorities, and gateways without a chassis.',
  metrics: [active, priority, onPreferred, unbound, moves],
  isNeeded: ({ southbound }) => southbound.length > 0,
  async collect({ client, config, emit, signal }) {
    const southbound = await client.readSouthbound(signal);
    if (!southbound) return undefined;
    const members = withFqdnMembers(southbound, config.members);
    const tables = (['Port_Binding', 'HA_Chassis_Group', 'HA_Chassis', 'Chassis'] as const).map((name) =>
      southbound.table(name),
    );
    const facts = readCached(client, [...tables, { revision: members }], () => ({
      gateways: readGateways(southbound, members),
      routers: readRouters(southbound),
    }));
    for (const gateway of facts.gateways) emitGateway(emit, gateway, client.countMoves(gateway.logicalPort));
    return facts;
  },
};

const readCached = createRevisionCache<Pick<OvnFacts, 'gateways' | 'routers'>>();

function emitGateway(emit: Emit, gateway: GatewayFacts, moveCount: number): void {
  const { active: activeChassis, candidates, network } = gateway;
  for (const candidate of candidates) {
    const labels = { network, chassis: candidate.chassis, member: candidate.member ?? '' };
    emit(active, labels, candidate.chassis === activeChassis?.chassis ? 1 : 0);
    emit(priority, labels, candidate.priority);
  }
  const activeCandidate = candidates.find(({ chassis }) => chassis === activeChassis?.chassis);
  if (activeChassis && !activeCandidate) emit(active, { network, ...activeChassis }, 1);
  // Several chassis can share the highest priority, because `ovn-nbctl lrp-set-gateway-chassis` defaults to 0.
  if (candidates[0]) emit(onPreferred, { network }, activeCandidate?.priority === candidates[0].priority ? 1 : 0);
  emit(unbound, { network }, activeChassis ? 0 : 1);
  emit(moves, { network }, moveCount);
}

type Members = OvnSettings['members'];

/** A gateway is a port of type chassisredirect (ovn-sb(5)). Its name is `cr-` followed by the router port's name. */
function readGateways(southbound: Southbound, members: Members): readonly GatewayFacts[] {
  const bindings = [...southbound.table('Port_Binding').rows.values()];
  return bindings
    .filter(({ logical_port, type }) => type === 'chassisredirect' && !isRedirectOfSwitch(logical_port))
    .map((binding) => {
      const chassis = southbound.table('Chassis').rows.get(binding.chassis ?? '');
      const routerPort = binding.logical_port.replace(/^cr-/, '');
      return {
        logicalPort: binding.logical_port,
        // LXD creates one gateway per network. Other gateways are named after their router port.
        network: networkOfExternalPort(routerPort) ?? routerPort,
        candidates: readCandidates(southbound, binding.ha_chassis_group, members),
        ...(chassis && { active: { chassis: chassis.name, member: memberOf(members, chassis) } }),
      };
    });
}

/** The column `mac` of a router port is `MAC ADDRESS/LENGTH…`. The port of a child network ends in `-int-netID`. */
function readRouters(southbound: Southbound): readonly RouterFacts[] {
  const routers = new Map<string, RouterFacts>();
  const children: { network: string; parent: string; internal: readonly string[] }[] = [];
  for (const { logical_port, mac } of southbound.table('Port_Binding').rows.values()) {
    const [, network, side, child] = /^((?:lxd|incus)-net\d+)-lr-lrp-(ext|int)(-net\d+)?$/.exec(logical_port) ?? [];
    if (network === undefined) continue;
    const addresses = [...mac].flatMap((text) => text.split(' ').slice(1)).map((cidr) => cidr.replace(/\/.*/, ''));
    const router = routers.get(network) ?? { network, external: [], internal: [] };
    if (child) children.push({ network: `incus${child}`, parent: network, internal: addresses });
    else routers.set(network, { ...router, [side === 'ext' ? 'external' : 'internal']: addresses });
  }
  for (const { internal, network, parent } of children)
    routers.set(network, { network, external: routers.get(parent)?.external ?? [], internal });
  return [...routers.values()];
}

function readCandidates(
  southbound: Southbound,
  group: string | undefined,
  members: Members,
): readonly GatewayCandidate[] {
  const uuids = southbound.table('HA_Chassis_Group').rows.get(group ?? '')?.ha_chassis ?? [];
  const candidates = [...uuids].flatMap((uuid): GatewayCandidate[] => {
    const row = southbound.table('HA_Chassis').rows.get(uuid);
    const chassis = southbound.table('Chassis').rows.get(row?.chassis ?? '');
    // northd copies the name to `external_ids`, so it is still known after the chassis has unregistered.
    const name = chassis?.name ?? row?.external_ids.get('chassis-name');
    if (!row || name === undefined) return [];
    return [{ chassis: name, priority: row.priority, ...(chassis && { member: memberOf(members, chassis) }) }];
  });
  // Same order as in ovn-controller: by descending priority, then by descending name.
  return candidates.sort((a, b) => b.priority - a.priority || (a.chassis < b.chassis ? 1 : -1));
}
