import { openCluster } from '../../config/lxd-access.ts';
import { disambiguateNames } from '../../config/services.ts';
import { defineSource, type OpenSource, type TargetSpec } from '../../engine/source.ts';
import { answers } from './collectors/answers.ts';
import { instances } from './collectors/instances.ts';
import { type Authoritative, type DnsConfig, dnsConfig, groupsOf, type Resolvers } from './config.ts';
import { createTarget, DnsDiscovery, type Search } from './discovery.ts';
import type { DnsFacts } from './facts.ts';
import { type DnsClient, type DnsServer, namesOf, zonesOf } from './server.ts';

export const dns = defineSource<typeof dnsConfig, DnsClient | DnsDiscovery, DnsFacts>({
  name: 'dns',
  profile: {
    title: 'DNS',
    healthy: { services: 'All DNS servers answer.' },
    silenceAlert: () => 'TargetSilent',
    dashboards: { dns: 'rackwatch-dns' },
  },
  configSchema: dnsConfig,
  defaults: { min_age: '15s' },
  open,
  collectors: [instances, answers],
});

/** Opens the configured servers. Other servers are discovered by the target `discovery`. */
function open(config: DnsConfig): OpenSource<DnsClient | DnsDiscovery> {
  const { lxd } = config;
  const authoritative = groupsOf('authoritative', config.authoritative);
  const resolvers = groupsOf('resolvers', config.resolvers);
  // The root zone has no parent that could delegate it.
  const delegatedZones = ({ zones }: Authoritative) => zones.filter((zone) => zone !== '.');
  const groups: readonly Group[] = [
    ...authoritative.map((group) => {
      const delegated = resolvers.length > 0 ? delegatedZones(group) : [];
      return { ...group, role: 'authoritative' as const, subjects: zonesOf(group), delegated };
    }),
    ...resolvers.map((group) => {
      const delegated = [...new Set(authoritative.flatMap(delegatedZones))];
      return { ...group, role: 'resolver' as const, subjects: namesOf(group), delegated };
    }),
  ];
  const configured = disambiguateNames(groups.flatMap(listServers).map(createTarget), ({ server }) => server.member);
  const anycast = groups.flatMap((group) => group.anycast);
  const searches = groups.filter(({ instances }) => instances.length > 0).map((group) => ({ ...group, anycast }));
  if (!lxd || searches.length === 0) return { targets: () => configured, close: async () => undefined };
  const cluster = openCluster(lxd);
  const discovery = new DnsDiscovery(cluster, searches);
  const permanentTargets: readonly TargetSpec<DnsClient | DnsDiscovery>[] = [
    { name: 'discovery', scope: 'discovery', client: discovery },
    ...configured,
  ];
  return { targets: () => [...permanentTargets, ...discovery.specs], close: () => cluster.close() };
}

type Group = (Authoritative | Resolvers) & Pick<Search, 'delegated' | 'group' | 'role' | 'subjects'>;

/** Configured servers and anycast addresses of a group. */
function listServers({ anycast, delegated, group, port, role, servers, subjects }: Group): readonly DnsServer[] {
  const common = { group, subjects };
  return [
    ...servers.map(({ member = '', project = '', ...server }) => {
      return { ...common, ...server, member, project, role, delegated };
    }),
    ...anycast.map((address) => {
      const labels = { project: '', name: address, member: '', role: 'anycast' as const };
      return { ...common, ...labels, address, port, delegated: [] };
    }),
  ];
}
