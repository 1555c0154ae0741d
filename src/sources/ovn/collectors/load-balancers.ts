import { gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import type { VirtualServiceFacts } from '../facts.ts';
import { networkOf } from '../lxd-names.ts';
import type { Southbound } from '../southbound.ts';
import { backendOf } from './service-monitors.ts';

const onlineBackends = gauge('ovn_load_balancer_backends_online', {
  help: 'Backends of a load balancer address that pass their health check or wait for its first result.',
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
    const checks = northbound.table('Load_Balancer_Health_Check').rows;
    for (const { health_check, name, protocol = 'tcp', vips } of northbound.table('Load_Balancer').rows.values()) {
      const network = networkOf(name);
      const checkedVips = new Set([...health_check].map((uuid) => checks.get(uuid)?.vip));
      for (const [vip, addresses] of vips) {
        const backends = addresses.split(',').filter(Boolean);
        const states = backends.map((backend) => healthStates.get(`${network} ${backend} ${protocol}`));
        const onlineCount = countOnline(states, checkedVips.has(vip));
        if (onlineCount === undefined) continue;
        const key = `${network} ${vip} ${protocol}`;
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

const NO_RESULT = '';

/**
 * Undefined while nothing is known about the backends. With a health check, OVN does not use a backend that has no
 * monitor: ovn-northd deletes it with the port, for example when Incus stops the instance.
 */
function countOnline(states: readonly (string | undefined)[], isChecked: boolean): number | undefined {
  const usable = isChecked ? states.filter((state) => state !== undefined) : states;
  if (states.length > 0 && usable.length === states.length && usable.every((state) => !state)) return undefined;
  return usable.filter((state) => !state || state === 'online').length;
}

/** Results of health checks by network, backend and protocol. */
function readHealthStates(southbound: Southbound): ReadonlyMap<string, string> {
  return new Map(
    [...southbound.table('Service_Monitor').rows.values()].map((row) => {
      const key = `${networkOf(row.logical_port)} ${backendOf(row)} ${row.protocol ?? 'tcp'}`;
      return [key, row.status ?? NO_RESULT];
    }),
  );
}
