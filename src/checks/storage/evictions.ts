import type { FactsView } from '../../engine/insight.ts';
import { systemMessage } from '../../engine/plain-text.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { currentList, knownList } from '../../model/known-list.ts';
import { apiHostOf, membersByName } from '../../model/members/index-of-members.ts';
import { thingOf } from '../../model/things.ts';
import type { CephFacts } from '../../sources/ceph/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import type { CheckContext } from '../framework/check.ts';
import { defineFault, mutedWithMember } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { ofMember } from '../framework/finding.ts';

/** An MDS evicts a client after five minutes of silence (`session_autoclose`). */
const SILENCE_MS = 300_000;

/**
 * One fault for each host, with its addresses as `items`. The blocklist alone proves nothing, because each failover of
 * a manager adds entries. The log has dropped the eviction before its entry ends, so the last finding is carried over.
 */
function findEvictedClients({ check, facts, previousFindings = [] }: CheckContext): readonly Fault[] {
  const blocklist = knownList(facts, cephFacts, 'blocklist');
  const hasNewMounts = (host: string, atMs: number) =>
    1000 * (viewCluster(facts).bootTimes.get(host) ?? Number.NaN) > atMs - SILENCE_MS;
  const earlier = previousFindings.filter((finding) => finding.check === check);
  const evictions = [
    ...earlier.flatMap(({ details = [], items = [], sinceMs, subject }) =>
      items.map((address) => ({ address, host: subject.keys[1] ?? '', atMs: sinceMs, reason: details[0] ?? '' })),
    ),
    ...currentList(facts, cephFacts, 'evictions')
      .filter(({ address }) => !earlier.some(({ items }) => items?.includes(address)))
      .map((eviction) => ({ ...eviction, host: hostOf(eviction, facts) })),
  ].filter(({ address, atMs, host }) => blocklist?.includes(address) && !hasNewMounts(host, atMs));
  return [...Map.groupBy(evictions, ({ host }) => host)].map(([host, own]): Fault => {
    const { atMs = 0, reason = '' } = own.at(-1) ?? {};
    return {
      state: 'degraded',
      thing: thingOf('ceph', 'client', host),
      name: host,
      ...ofMember(membersByName(facts).has(host) ? host : undefined),
      text: `Ceph has evicted a CephFS client on ${host}`,
      plural: 'hosts have an evicted CephFS client',
      details: [systemMessage(reason)],
      items: [...new Set(own.map(({ address }) => address))],
      sinceMs: atMs,
    };
  });
}

/** A client states its own name, so the name only counts if the cluster has such a host. Others have their address. */
function hostOf({ address, member }: CephFacts['evictions'][number], facts: FactsView): string {
  const ip = address.replace(/:\d+\/\d+$/, '').replaceAll(/[[\]]/g, '');
  const hosts = [
    ...[...membersByName(facts).values()].map((one) => ({ member: one.name, address: apiHostOf(one) })),
    ...currentList(facts, cephFacts, 'osds'),
  ];
  const named = hosts.find((host) => member !== '' && [member, member.split('.')[0]].includes(host.member));
  return (named ?? hosts.find((host) => member === '' && host.address === ip))?.member || ip;
}

export const cephClientEvicted = defineFault({
  name: 'CephClientEvicted',
  reportsPastEvents: true,
  action: 'Mount CephFS again',
  check: { part: 'storage', find: findEvictedClients },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['2m', 'a server that has failed is reported first'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-storage', 'Faults'],
  },
});
