import { gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import type { VirtualServiceFacts } from '../facts.ts';
import { networkOf } from '../lxd-names.ts';
import type { Southbound } from '../southbound.ts';
import { backendOf } from './service-monitors.ts';

const onlineBackends = gauge('ovn_load_balancer_backends_online', {
  help: 'Backends of a load balancer address that pass their health check or have no check result.',
  labels: ['network', 'vip', 'protocol'],
});

export const loadBalancers: OvnCollector = {
  name: 'load-balancers',
  help: 'Addresses of load balancers and whether they have a working backend.',
  metrics: [onlineBackends],
  isNeeded: ({ northbound, southbound }) => northbound.length > 0 && southbound.length > 0,
  async collect({ client, emit, signal }) {
    const [northbound, southbound] = await Promise.all([client.readNorthbound(signal), client.readSouthbound(signal)]);
    if (!northbound || !southbound) return undefined;
    const healthStates = readHealthStates(southbound);
    // The key includes the network, because load balancers in different networks can have the same address.
    const virtualServices = new Map<string, VirtualServiceFacts>();
    for (const { name, protocol = 'tcp', vips } of northbound.table('Load_Balancer').rows.values()) {
      const network = networkOf(name);
      for (const [vip, addresses] of vips) {
        const backends = addresses.split(',').filter(Boolean);
        const states = backends.map((backend) => healthStates.get(`${network} ${backend} ${protocol}`));
        if (states.length > 0 && states.every((state) => state === undefined)) continue;
        const key = `${network} ${vip} ${protocol}`;
        const onlineCount = states.filter((state) => state === undefined || state === 'online').length;
        const previous = virtualServices.get(key);
        // If several load balancers have the same address, the one with the fewest online backends is exposed.
        if (!previous || onlineCount < previous.online)
          virtualServices.set(key, { network, vip, protocol, backends, online: onlineCount });
      }
    }
    for (const { network, online, protocol, vip } of virtualServices.values())
      emit(onlineBackends, { network, vip, protocol }, online);
    return { virtualServices: [...virtualServices.values()] };
  },
};

/** Results of health checks by network, backend and protocol. Omits checks without a result. */
function readHealthStates(southbound: Southbound): ReadonlyMap<string, string> {
  return new Map(
    [...southbound.table('Service_Monitor').rows.values()].flatMap((row) => {
      const key = `${networkOf(row.logical_port)} ${backendOf(row)} ${row.protocol ?? 'tcp'}`;
      return row.status === undefined ? [] : [[key, row.status]];
    }),
  );
}
