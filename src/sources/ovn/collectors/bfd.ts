import { emitState, gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import { networkOf } from '../lxd-names.ts';

const statesBestFirst = ['up', 'init', 'down', 'admin_down'];

const sessionState = gauge('ovn_bfd_state', {
  help: 'State of a BFD session between a logical router port and a next hop: 1 for the current state, 0 for others.',
  labels: ['network', 'port', 'peer', 'state'],
});

export const bfd: OvnCollector = {
  name: 'bfd',
  help: 'BFD sessions between logical routers and their next hops.',
  metrics: [sessionState],
  isNeeded: ({ southbound }) => southbound.length > 0,
  async collect({ client, emit, signal }) {
    const southbound = await client.readSouthbound(signal);
    // Sessions with the same port and peer would have the same labels, so only the worst state is exposed.
    const sessions = new Map<string, { port: string; peer: string; rank: number }>();
    for (const { dst_ip: peer, logical_port: port, status } of southbound?.table('BFD').rows.values() ?? []) {
      const rank = statesBestFirst.indexOf(status);
      const key = `${port} ${peer}`;
      if (rank > (sessions.get(key)?.rank ?? -1)) sessions.set(key, { port, peer, rank });
    }
    const nextHops = [...sessions.values()].map(({ rank, ...hop }) => ({ ...hop, state: statesBestFirst[rank] ?? '' }));
    for (const { peer, port, state } of nextHops)
      emitState(emit, sessionState, { network: networkOf(port), port, peer }, 'state', statesBestFirst, state);
    return southbound && { nextHops };
  },
};
