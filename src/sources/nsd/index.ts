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
import type { NsdFacts } from './facts.ts';

/** Unlike `stats`, `stats_noreset` leaves the counters unchanged for other readers. */
const COMMANDS = ['stats_noreset', 'zonestatus'];

const nsdConfig = remoteControlConfig(8952, 'NSD: queries and the state of every zone on every authoritative server.');

export const nsd = defineSource<typeof nsdConfig, ServiceClient | ServiceDiscovery, NsdFacts>({
  name: 'nsd',
  profile: {
    title: 'NSD',
    healthyTexts: { services: 'All name servers are working.' },
    unreachableAlert: () => 'NsdDown',
    isCurrent: ({ answers }: Partial<NsdFacts>) => answers !== false,
    mayRestOnTimeout: ({ answers }: Partial<NsdFacts>) => answers === false,
    dashboards: { 'name-server': 'rackwatch-dns' },
  },
  configSchema: nsdConfig,
  // Reads only once a minute, because NSD up to 4.14 logs each command.
  defaults: { min_age: '60s', stale_after: '3m' },
  open(config) {
    const control = { commands: COMMANDS.map((command) => `NSDCT1 ${command}`), servername: 'nsd' };
    const configuredServers = config.servers.map((server) => createServiceClient(server, control));
    const script = COMMANDS.map((command) => `nsd-control ${command}`).join(' && ');
    return openServices(config, configuredServers, ['sh', '-c', script]);
  },
  collectors: [instancesCollector('nsd'), statistics],
});
