import {
  createServiceClient,
  instancesCollector,
  openServices,
  remoteControlConfig,
  type ServiceClient,
  type ServiceDiscovery,
} from '../../config/services.ts';
import { defineSource } from '../../engine/source.ts';
import { statistics } from './collectors/statistics.ts';
import type { UnboundFacts } from './facts.ts';

/** Unlike `stats`, this command leaves the counters unchanged for other readers. */
const STATISTICS_COMMAND = 'stats_noreset';

const unboundConfig = remoteControlConfig(8953, 'unbound: queries, cache, recursion and answers of every resolver.');

export const unbound = defineSource<typeof unboundConfig, ServiceClient | ServiceDiscovery, UnboundFacts>({
  name: 'unbound',
  profile: {
    title: 'unbound',
    healthyTexts: { services: 'All resolvers are working.' },
    unreachableAlert: () => 'UnboundDown',
    mayRestOnTimeout: ({ answers }: Partial<UnboundFacts>) => answers === false,
    dashboards: { 'name-server': 'rackwatch-dns' },
  },
  configSchema: unboundConfig,
  defaults: { min_age: '15s' },
  open(config) {
    const controlOptions = { commands: [`UBCT1 ${STATISTICS_COMMAND}`], servername: 'unbound' };
    const configuredServices = config.servers.map((server) => createServiceClient(server, controlOptions));
    return openServices(config, configuredServices, ['unbound-control', STATISTICS_COMMAND]);
  },
  collectors: [instancesCollector('unbound'), statistics],
});
