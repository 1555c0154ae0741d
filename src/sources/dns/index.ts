import { openCluster } from '../../config/lxd-access.ts';
import { disambiguateNames } from '../../config/services.ts';
import { defineSource, type OpenSource, type TargetSpec } from '../../engine/source.ts';
import { answers } from './collectors/answers.ts';
import { instances } from './collectors/instances.ts';
import { type AuthoritativeGroup, type DnsConfig, dnsConfig, groupsOf, type ResolverGroup } from './config.ts';
import { createTarget, type DiscoveryGroup, DnsDiscovery } from './discovery.ts';
import type { DnsFacts } from './facts.ts';
import { type DnsClient, type DnsServer, nameSubjects, zoneSubjects } from './server.ts';

export const dns = defineSource<typeof dnsConfig, DnsClient | DnsDiscovery, DnsFacts>({
  name: 'dns',
  profile: {
    title: 'DNS',
    healthyTexts: { services: 'All DNS servers answer.' },
    unreachableAlert: () => 'TargetSilent',
    isCurrent: ({ server }: Partial<DnsFacts>) => server?.hasAnswered !== false,
    mayRestOnTimeout: ({ isCorrectByDomain, server }: Partial<DnsFacts>) =>
      server?.hasAnswered === false ||
      [...(isCorrectByDomain?.values() ?? [])].includes(false) ||
      server?.answersTcp === false ||
      server?.resolvesUncached === false,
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
  const nonRootZones = ({ zones }: AuthoritativeGroup) => zones.filter((zone) => zone !== '.');
  const groups: readonly Group[] = [
    ...authoritative.map((group) => {
      const delegatedZones = resolvers.length > 0 ? nonRootZones(group) : [];
      return { ...group, role: 'authoritative' as const, subjects: zoneSubjects(group), delegatedZones };
    }),
    ...resolvers.map((group) => {
      const delegatedZones = [...new Set(authoritative.flatMap(nonRootZones))];
      return { ...group, role: 'resolver' as const, subjects: nameSubjects(group), delegatedZones };
    }),
  ];
  const staticTargets = disambiguateNames(groups.flatMap(listServers).map(createTarget), ({ server }) => server.member);
  const anycast = groups.flatMap((group) => group.anycast);
  const searches = groups.filter(({ instances }) => instances.length > 0).map((group) => ({ ...group, anycast }));
  if (!lxd || searches.length === 0) return { targets: () => staticTargets, close: async () => undefined };
  const cluster = openCluster(lxd);
  const discovery = new DnsDiscovery(cluster, searches);
  const permanentTargets: readonly TargetSpec<DnsClient | DnsDiscovery>[] = [
    { name: 'discovery', scope: 'discovery', client: discovery },
    ...staticTargets,
  ];
  return { targets: () => [...permanentTargets, ...discovery.specs], close: () => cluster.close() };
}

type Group = (AuthoritativeGroup | ResolverGroup) &
  Pick<DiscoveryGroup, 'delegatedZones' | 'group' | 'role' | 'subjects'>;

/** Configured servers and anycast addresses of a group. */
function listServers({ anycast, delegatedZones, group, port, role, servers, subjects }: Group): readonly DnsServer[] {
  const common = { group, subjects };
  return [
    ...servers.map(({ member = '', project = '', ...server }) => {
      return { ...common, ...server, member, project, role, delegatedZones: delegatedZones };
    }),
    ...anycast.map((address) => {
      const labels = { project: '', name: address, member: '', role: 'anycast' as const };
      return { ...common, ...labels, address, port, delegatedZones: [] };
    }),
  ];
}
