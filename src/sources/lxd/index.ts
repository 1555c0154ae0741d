import { loadHttpOptions } from '../../config/http-access.ts';
import type { SourceProfile } from '../../engine/cluster-part.ts';
import { SourceError } from '../../engine/errors.ts';
import type { Emit, Metric } from '../../engine/metric.ts';
import { plainText } from '../../engine/plain-text.ts';
import {
  type Collector,
  type DiscoveredAddress,
  defineSource,
  type Io,
  type OpenSource,
  type TargetSpec,
} from '../../engine/source.ts';
import { pinnedAcmeAdvice, usesAcme } from '../../protocols/lxd/acme.ts';
import { type ServerName, serverTitles } from '../../protocols/lxd/api.ts';
import { LxdCluster } from '../../protocols/lxd/cluster.ts';
import type { LxdMember } from '../../protocols/lxd/member.ts';
import { adviseOnLimit, currentRights, describeAccess, type Rights } from '../../protocols/lxd/rights.ts';
import { readIdentity } from '../../protocols/tls/identity.ts';
import { buckets } from './collectors/buckets.ts';
import { certificates } from './collectors/certificates.ts';
import { events } from './collectors/events.ts';
import { hosts } from './collectors/hosts.ts';
import { images } from './collectors/images.ts';
import { instances } from './collectors/instances.ts';
import { links } from './collectors/links.ts';
import { localNetworks } from './collectors/local-networks.ts';
import { members } from './collectors/members.ts';
import { native } from './collectors/native.ts';
import { networks } from './collectors/networks.ts';
import { operations } from './collectors/operations.ts';
import { projects } from './collectors/projects.ts';
import { software } from './collectors/software.ts';
import { localStorage, sharedStorage } from './collectors/storage.ts';
import { volumes } from './collectors/volumes.ts';
import { warnings } from './collectors/warnings.ts';
import { type LxdConfig, serverConfig } from './config.ts';
import type { LxdFacts } from './facts.ts';

const MAX_NAMED = 5;

/** Warns about dropped and changed samples of a member's native metrics. */
function describeSampleFaults({ sampleFaults: { leftOut, refused, trimmed } }: LxdMember): readonly string[] {
  const more = leftOut.length > MAX_NAMED ? `, and ${leftOut.length - MAX_NAMED} more` : '';
  return [
    ...(leftOut.length > 0 ? [`too many to expose: ${plainText(leftOut.slice(0, MAX_NAMED).join(', '))}${more}`] : []),
    ...(refused > 0 ? [`${refused} lines of /1.0/metrics were dropped: see the runbook RackwatchSamplesRefused`] : []),
    ...(trimmed > 0 ? [`${trimmed} samples of /1.0/metrics have an unknown label, which rackwatch removes`] : []),
  ];
}

/** Names the addresses of a member that rackwatch does not use. */
function describeRoutes({ routes }: LxdMember): readonly string[] {
  const route = routes.find(({ state }) => state === 'forwarded');
  if (!route) return [];
  const subject = route === routes[0] ? 'this member' : 'the native metrics';
  const way = route.forwardedBy ?? 'another endpoint';
  return [`rackwatch reads ${subject} through ${way}, because ${route.server.endpoint} has never answered`];
}

function adviseOnRights(rights: Rights): string {
  const { credential, hasReadOnlyKeys, scope } = rights;
  const access = `this identity ${describeAccess(rights)}`;
  const limit = adviseOnLimit(rights, 'rackwatch init --read-only');
  if (limit) return `${access}: ${limit}`;
  if (scope === 'read-only') return access;
  const remedy = scope === 'full' && !hasReadOnlyKeys ? ', or use a restricted certificate' : '';
  return `${access}: protect its ${credential === 'certificate' ? 'key' : credential}${remedy}`;
}

const profile: Omit<SourceProfile, 'title'> = {
  healthyTexts: { members: 'Every server is online.', instances: 'All expected instances are running.' },
  // Member targets affect no part of the verdict, because the target `cluster` reports the state of the members.
  partsOf: (target) => (target === 'cluster' ? ['members', 'instances'] : target === 'instances' ? ['instances'] : []),
  unreachableAlert: (target) => (target === 'cluster' || target === 'instances' ? 'ClusterSilent' : 'MemberSilent'),
  dashboards: {
    server: 'rackwatch-server',
    voter: 'rackwatch-instances',
    instance: 'rackwatch-instance',
    link: 'rackwatch-network',
  },
};

/** Adapts a collector to LXD or Incus: metrics that are declared as `lxd_*` become `incus_*` for Incus. */
export function withMetricPrefix<Client, Facts extends object, Config>(
  collector: Collector<Client, Facts, Config>,
  server: ServerName,
): Collector<Client, Facts, Config> {
  if (server === 'lxd') return collector;
  const rename = (metric: Metric) => ({ ...metric, name: metric.name.replace(/^lxd_/, `${server}_`) });
  const renamed = new Map(collector.metrics.map((metric) => [metric, rename(metric)]));
  return {
    ...collector,
    metrics: [...renamed.values()],
    collect(input) {
      const emit: Emit = (metric, labels, value) =>
        input.emit((renamed.get(metric) as typeof metric | undefined) ?? metric, labels, value);
      return collector.collect({ ...input, emit });
    },
  };
}

/** LXD and Incus share the code. Their metrics only differ in the prefix. */
const defineServerSource = (server: ServerName, conflictsWith: ServerName) =>
  defineSource<ReturnType<typeof serverConfig>, LxdCluster | LxdMember, LxdFacts>({
    name: server,
    conflictsWith,
    profile: { title: serverTitles[server], ...profile },
    configSchema: serverConfig(server),
    open: (config, io) => open(config, server, io),
    async describe({ client, scope, signal }) {
      const { clockOffsetSeconds, info } = await client.getServerInfo(signal);
      const cluster = client instanceof LxdCluster && scope === 'cluster' ? client : undefined;
      // The collectors report a cluster that cannot list its members.
      const rights = cluster && (await currentRights(cluster, signal).catch(() => undefined));
      return {
        version: info.environment?.server_version,
        clockOffsetSeconds,
        unreached: (await cluster?.probeEndpoints(signal)) ?? [],
        advice: [
          ...(cluster?.isPinned && usesAcme(info) ? [pinnedAcmeAdvice] : []),
          ...(rights ? [adviseOnRights(rights)] : []),
          ...('sampleFaults' in client ? [...describeRoutes(client), ...describeSampleFaults(client)] : []),
        ],
      };
    },
    collectors: [
      withMetricPrefix(native, server),
      withMetricPrefix(members, server),
      withMetricPrefix(hosts, server),
      withMetricPrefix(software, server),
      withMetricPrefix(instances, server),
      withMetricPrefix(sharedStorage, server),
      withMetricPrefix(localStorage, server),
      withMetricPrefix(volumes, server),
      withMetricPrefix(buckets, server),
      withMetricPrefix(projects, server),
      withMetricPrefix(images, server),
      withMetricPrefix(networks, server),
      withMetricPrefix(localNetworks, server),
      withMetricPrefix(certificates, server),
      withMetricPrefix(warnings, server),
      withMetricPrefix(operations, server),
      withMetricPrefix(events, server),
      withMetricPrefix(links, server),
    ],
  });

export const lxd = defineServerSource('lxd', 'incus');
export const incus = defineServerSource('incus', 'lxd');

/**
 * Opens targets for the cluster, its instances and each member. The list of instances is a separate target, because LXD
 * delays it for up to 30 s when a member goes offline.
 */
function open(config: LxdConfig, server: ServerName, io: Io): OpenSource<LxdCluster | LxdMember> {
  const cluster = new LxdCluster({
    endpoints: config.endpoints,
    server,
    ...loadHttpOptions(config),
    metrics: config.metrics && {
      identity: readIdentity(config.metrics.certificate, config.metrics.key_file),
      port: config.metrics.port,
    },
    maxBodyBytes: config.max_body_bytes,
    memory: io.memoryOf?.(server, 'cluster'),
  });
  // Limits nothing. Unlike the arrival of a scrape, the start of a cycle means that new responses are needed.
  const acquireSlot = async () => {
    cluster.ages.startScrape();
    return () => undefined;
  };
  const clusterTargets: readonly TargetSpec<LxdCluster>[] = [
    { name: 'cluster', scope: 'cluster', client: cluster, acquireSlot },
    { name: 'instances', scope: 'instances', client: cluster, acquireSlot },
  ];
  const specs = new WeakMap<LxdMember, TargetSpec<LxdMember>>();
  return {
    targets: () => [...clusterTargets, ...cluster.members.map((member) => specOf(member, specs))],
    discover: () => addressesOf(cluster.members),
    expireCaches: async () => cluster.expireCaches(),
    finishReads: async () =>
      (await Promise.all(cluster.members.map(({ osDrives }) => osDrives.reads.finish()))).includes(true),
    close: () => cluster.close(),
  };
}

/** Hosts of the members. Members that are read through a unix socket have no address. */
function addressesOf(members: readonly LxdMember[]): readonly DiscoveredAddress[] {
  if (members.length === 0) throw new SourceError('unavailable', 'the members of the cluster are not known yet');
  return members.flatMap(({ name: member, url }) =>
    url.startsWith('https://') ? [{ member, address: new URL(url).hostname }] : [],
  );
}

function specOf(member: LxdMember, specs: WeakMap<LxdMember, TargetSpec<LxdMember>>): TargetSpec<LxdMember> {
  const spec = specs.get(member) ?? {
    name: member.name,
    scope: 'member',
    client: member,
    notes: () => describeRoutes(member),
  };
  specs.set(member, spec);
  return spec;
}
