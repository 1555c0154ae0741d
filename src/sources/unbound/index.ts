import {
  instancesCollector,
  listedService,
  openServices,
  remoteControlConfig,
  type ServiceClient,
  type ServiceDiscovery,
} from '../../config/services.ts';
import { defineSource } from '../../engine/source.ts';
import { statistics } from './collectors/statistics.ts';
import type { UnboundFacts } from './facts.ts';

/** Unlike `stats`, this command leaves the counters unchanged for other readers. */
const STATISTICS = 'stats_noreset';

const unboundConfig = remoteControlConfig(8953, 'unbound: queries, cache, recursion and answers of every resolver.');

export const unbound = defineSource<typeof unboundConfig, ServiceClient | ServiceDiscovery, UnboundFacts>({
  name: 'unbound',
  profile: {
    title: 'unbound',
    healthy: { services: 'All resolvers are working.' },
    silenceAlert: () => 'UnboundDown',
    dashboards: { 'name-server': 'rackwatch-dns' },
  },
  configSchema: unboundConfig,
  defaults: { min_age: '15s' },
  open(config) {
    const control = { commands: [`UBCT1 ${STATISTICS}`], servername: 'unbound' };
    const configured = config.servers.map((server) => listedService(server, control));
    return openServices(config, configured, ['unbound-control', STATISTICS]);
  },
  collectors: [instancesCollector('unbound'), statistics],
});
