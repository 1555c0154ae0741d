import type { WatchedTarget } from '../checks/framework/check.ts';
import { enumerate } from '../checks/framework/finding.ts';
import type { FactsView } from '../engine/insight.ts';
import { hasHiddenProjects } from '../model/instances/index-of-instances.ts';
import { knownList } from '../model/known-list.ts';
import { membersByName } from '../model/members/index-of-members.ts';
import { thingId } from '../model/things.ts';
import type { Layer } from '../model/watching/layers.ts';
import { frrFacts } from '../sources/frr/facts.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import { ovnFacts } from '../sources/ovn/facts.ts';
import { type Cluster, fateOf, isHostDown, isOff, type Judge, type Reboot } from './reboot.ts';
import { note, type Outcome, unknown } from './result.ts';

const lxdCollectors = ['members', 'instances', 'shared-storage', 'networks', 'projects', 'hosts', 'links'];

/** The collectors whose facts the conditions use, by source. */
const neededCollectors: Readonly<Record<string, readonly string[]>> = {
  lxd: lxdCollectors,
  incus: lxdCollectors,
  ceph: ['freshness', 'monitors', 'health', 'osds', 'pools', 'daemons'],
  ovn: ['databases', 'raft', 'chassis', 'gateways', 'tunnels', 'load-balancers', 'service-monitors', 'propagation'],
  frr: ['daemons', 'bgp', 'vrrp'],
  dns: ['instances', 'answers'],
  haproxy: ['instances', 'proxies'],
  unbound: ['instances', 'statistics'],
  nsd: ['instances', 'statistics'],
};

/** Collectors that may hide a voter, a pool or an OSD if they fail for a single item. */
const neededCompletely: ReadonlySet<string> = new Set(['members', 'osds', 'pools']);

/** Further lists in which an unread entry may be the reason for a no. */
const neededLists: ReadonlySet<string> = new Set([
  ...['networks', 'links', 'uplinks', 'failedPools', 'failedNetworks', 'placementGroups'],
  ...['raftServers', 'peers', 'vrrp'],
]);

/** Collectors with such lists, which are only needed if the rights allow them. */
const neededIfAllowed: readonly string[] = ['local-storage', 'local-networks'];

/** The last values of any other collector may be the basis of a yes. */
const unusedCollectors: readonly string[] = [
  'images',
  'certificates',
  'buckets',
  'volumes',
  'software',
  'monitor-data',
];

/** The sources that a yes depends on. */
const neededSources: readonly string[] = Object.keys(neededCollectors);

/** The sources that are read again before a yes. node_exporter can prevent one, but need not answer. */
export const freshSources: readonly string[] = [...neededSources, 'node'];

/** Returns a test of whether rackwatch has read everything that the conditions need. */
export function prepareCoverage(cluster: Cluster): Judge {
  const [lists, layers] = [judgeLists(cluster), judgeLayers(cluster)];
  const incomplete = cluster.targets.filter((target) => judgeTarget(target).length > 0);
  return (reboot) => [
    ...(membersByName(cluster.facts).has(reboot.member) ? lists : [unknownMembers]),
    ...layers,
    ...incomplete.filter((target) => isNeeded(reboot, target)).flatMap(judgeTarget),
  ];
}

const unknownMembers = unknown({
  check: 'TargetSilent',
  thing: 'cluster',
  text: 'the servers are unknown',
  remedy: 'make sure that the source lxd or incus is configured, answers, and may list the servers',
});

function judgeLists({ facts }: Cluster): readonly Outcome[] {
  const common = { check: 'TargetSilent', thing: 'cluster' } as const;
  const unread = (['instances', 'pools', 'networks'] as const).filter((key) => !knownList(facts, lxdFacts, key));
  if (unread.length > 0) {
    const remedy = 'enable or repair the collectors instances, shared-storage and networks';
    return [unknown({ ...common, text: `the ${enumerate(unread)} are unknown`, remedy })];
  }
  if (facts.of(lxdFacts).some((target) => target.up && target.shortLists?.includes('instances')))
    return [unknown({ ...common, text: 'some instances are unreadable', remedy: 'see rackwatch doctor' })];
  return hasHiddenProjects(facts)
    ? [note('the certificate of rackwatch is restricted, so instances of other projects are not considered')]
    : [];
}

/** A configured source can still lack these facts: a collector is disabled, or a database is not listed. */
const hasFacts: Partial<Record<Layer['layer'], (facts: FactsView) => boolean>> = {
  ovn: (facts) => Boolean(knownList(facts, ovnFacts, 'databases') && knownList(facts, ovnFacts, 'gateways')),
  bgp: (facts) => knownList(facts, frrFacts, 'peers') !== undefined,
};

const judgeLayers = ({ facts, layers }: Cluster): readonly Outcome[] =>
  layers.flatMap(({ coverage, evidence, layer, source, title }) => {
    const common = { check: 'TargetSilent', thing: thingId('target', layer) } as const;
    if (coverage === 'read') {
      const remedy = `make sure that the source ${source} answers, and reads all of its databases and collectors`;
      return hasFacts[layer]?.(facts) === false
        ? [unknown({ ...common, text: `the state of ${title} is unknown`, remedy })]
        : [];
    }
    if (coverage === 'declared') return [note(`${title} is not checked: not_monitored lists ${layer}`)];
    return [
      unknown({
        ...common,
        text: `rackwatch does not read ${title}, which is used by ${evidence}`,
        remedy: `${source ? `configure the source ${source}, or ` : ''}add ${layer} to not_monitored`,
      }),
    ];
  });

/** A target is not needed if the conditions can count it as down, or as gone with the member. */
function isNeeded(reboot: Reboot, watched: WatchedTarget): boolean {
  const {
    facts,
    member,
    services: { locate, routers },
  } = reboot;
  const { source, target, up } = watched;
  if (!neededSources.includes(source)) return false;
  if (source === 'lxd' || source === 'incus')
    // `judgeMembers` reports silent members.
    return !membersByName(facts).has(target) || (up && target !== member);
  if (source === 'ovn') return target !== member && !isOff(facts, target);
  if (source === 'ceph' || target === 'discovery') return true;
  // A silent daemon on the member may be the last one that works. Targets are named `[ROLE ][PROJECT/]NAME[ on MEMBER]`.
  const [, project, name = target, on] = /^(?:\w+ (?!on ))?(?:([^/]+)\/)?(\S+)(?: on (.+))?$/.exec(target) ?? [];
  const router = source === 'frr' ? routers.find((candidate) => candidate.name === target) : undefined;
  const host = router?.host ?? locate({ name, project, member: on });
  return !isHostDown(facts, host) && ['stops', 'unknown'].includes(fateOf(reboot, host));
}

/** The collectors that have not read what a yes needs. */
function listUnread({ failed, keptAgesMs, partial, refused, shortLists, source }: WatchedTarget): readonly string[] {
  const isShort = (collector: string) => shortLists?.get(collector)?.some((list) => neededLists.has(list));
  const needed = [...failed, ...partial.filter((collector) => neededCompletely.has(collector))];
  const others = [...failed.filter((collector) => neededIfAllowed.includes(collector)), ...partial.filter(isShort)];
  return [
    ...needed.filter((collector) => neededCollectors[source]?.includes(collector)),
    ...others.filter((collector) => !refused.includes(collector)),
    ...[...(keptAgesMs?.keys() ?? [])].filter((collector) => !unusedCollectors.includes(collector)),
  ];
}

function judgeTarget(watched: WatchedTarget): readonly Outcome[] {
  const { lacksRecentRead, source, target, up } = watched;
  const name = target === source || target === 'cluster' ? source : `${source} ${target}`;
  if (watched.starvedAgeSeconds !== undefined) {
    const text = `rackwatch is short of CPU time, and has not read ${name}`;
    const thing = thingId('target', source, target);
    return [unknown({ check: 'RackwatchOverloaded', thing, text, remedy: 'raise its CPU limit' })];
  }
  const remedy = 'wait until rackwatch reads it; rackwatch doctor shows the error';
  if (!up || lacksRecentRead) {
    const text = `${name} ${lacksRecentRead ? 'has not been read yet' : 'does not answer'}`;
    return [unknown({ check: 'TargetSilent', thing: thingId('target', source, target), text, remedy })];
  }
  return [...new Set(listUnread(watched))].map((collector) =>
    unknown({
      check: 'RackwatchCollectorFailing',
      thing: thingId('collector', source, target, collector),
      text: `${name} did not return ${collector.replaceAll('-', ' ')}`,
      remedy,
    }),
  );
}

/** @param failures why a source has not returned new data after the question, by source name */
export const judgeFreshness = (failures: ReadonlyMap<string, string>): readonly Outcome[] =>
  [...failures].map(([source, failure]) =>
    unknown({
      check: 'CephDataStale',
      thing: thingId('target', source),
      text: `the data of ${source} are older than the question: ${failure}`,
      remedy: 'make sure that the active manager collects at least twice within frozen_after',
    }),
  );
