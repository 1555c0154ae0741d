import { bracketIPv6 } from '../../../engine/brackets.ts';
import { emitState, gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import type { BackendFacts } from '../facts.ts';
import { networkOf, parseInstancePort } from '../lxd-names.ts';

const statesBestFirst = ['online', 'offline', 'error'];

const backendState = gauge('ovn_service_monitor_state', {
  help: 'Health check state of a load balancer backend: 1 for the current state, 0 for the others.',
  labels: ['network', 'backend', 'protocol', 'state'],
});

export const serviceMonitors: OvnCollector = {
  name: 'service-monitors',
  help: 'Health checks of the backends of load balancers.',
  metrics: [backendState],
  isNeeded: ({ southbound }) => southbound.length > 0,
  async collect({ client, emit, signal }) {
    const southbound = await client.readSouthbound(signal);
    // If two ports have the same address, the worse state is exposed.
    const backends = new Map<string, { network: string; backend: string; protocol: string; rank: number }>();
    const instanceBackends = new Map<string, BackendFacts>();
    for (const row of southbound?.table('Service_Monitor').rows.values() ?? []) {
      const rank = statesBestFirst.indexOf(row.status ?? '');
      const network = networkOf(row.logical_port);
      const backend = backendOf(row);
      const { protocol = 'tcp' } = row;
      const instanceUuid = parseInstancePort(row.logical_port)?.instanceUuid;
      if (instanceUuid !== undefined) instanceBackends.set(`${network} ${backend}`, { network, backend, instanceUuid });
      const key = `${network} ${backend} ${protocol}`;
      if (rank > (backends.get(key)?.rank ?? -1)) backends.set(key, { network, backend, protocol, rank });
    }
    for (const { rank, ...labels } of backends.values())
      emitState(emit, backendState, labels, 'state', statesBestFirst, statesBestFirst[rank]);
    const failedBackends = [...backends.values()].flatMap(({ backend, network, protocol, rank }) =>
      rank > 0 ? [{ network, backend, protocol, state: statesBestFirst[rank] as string }] : [],
    );
    return southbound && { backends: [...instanceBackends.values()], failedBackends };
  },
};

/** Formats address and port as in the column `vips` of Load_Balancer. */
export const backendOf = ({ ip, port }: { readonly ip: string; readonly port: number }): string =>
  `${bracketIPv6(ip)}:${port}`;
