import { loadHttpOptions } from '../../config/http-access.ts';
import {
  instancesCollector,
  openServices,
  type ServiceClient,
  type ServiceDiscovery,
  serviceOf,
} from '../../config/services.ts';
import { defineSource } from '../../engine/source.ts';
import type { ControlChannel } from '../../protocols/control/channel.ts';
import { HaproxyChannel, haproxyProgram } from '../../protocols/control/haproxy-channel.ts';
import { proxies } from './collectors/proxies.ts';
import { type BalancerConfig, defaultSockets, haproxyConfig } from './config.ts';
import { HaproxyEndpoint } from './endpoint.ts';
import type { HaproxyFacts } from './facts.ts';

export const haproxy = defineSource<typeof haproxyConfig, ServiceClient | ServiceDiscovery, HaproxyFacts>({
  name: 'haproxy',
  profile: {
    title: 'HAProxy',
    healthyTexts: { services: 'All load balancers are working.' },
    unreachableAlert: () => 'HaproxyDown',
    isCurrent: ({ answers }: Partial<HaproxyFacts>) => answers !== false,
    mayRestOnTimeout: ({ answers }: Partial<HaproxyFacts>) => answers === false,
    dashboards: { balancer: 'rackwatch-haproxy', backend: 'rackwatch-haproxy' },
  },
  configSchema: haproxyConfig,
  defaults: { min_age: '15s' },
  open(config) {
    const balancers = config.servers.map((server) => ({ service: serviceOf(server), channel: openChannel(server) }));
    return openServices(
      config,
      balancers,
      haproxyProgram({ socket: config.socket, masterSocket: config.master_socket }),
    );
  },
  collectors: [instancesCollector('haproxy'), proxies],
});

/** @throws if a certificate file cannot be read */
function openChannel(server: BalancerConfig): ControlChannel {
  const {
    address,
    metrics,
    port,
    master_socket = defaultSockets.master_socket,
    socket = defaultSockets.socket,
  } = server;
  if (metrics !== undefined) return new HaproxyEndpoint(metrics, loadHttpOptions(server));
  if (address !== undefined && port !== undefined) return new HaproxyChannel({ host: address, port });
  return new HaproxyChannel({ socket }, master_socket);
}
