import type { ClusterPart } from '../../engine/cluster-part.ts';
import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { instancesByUuid } from '../instances/index-of-instances.ts';
import { currentList } from '../known-list.ts';
import { answeringNodes, hasSpace, nodesByMember, systemDisksOf, zpoolOf } from '../members/hosts.ts';
import { membersByName } from '../members/index-of-members.ts';
import { listProbes } from '../probes/probes.ts';
import { backendsOf } from '../services/backends.ts';
import { dnsServers } from '../services/dns.ts';
import { isFresh, isOsdUp } from '../storage/ceph-layout.ts';
import { describeMissingBmcs } from './not-verified/servers.ts';

export interface Verified {
  /** `11 of 12 OSDs are up` */
  readonly text: string;
  readonly isComplete: boolean;
  /** The part whose state applies to the missing items. */
  readonly part: ClusterPart;
}

/** Returns nothing if there are no items. */
function count<T>(
  part: ClusterPart,
  items: readonly T[],
  isGood: (item: T) => unknown,
  [plural, singular, suffix = '']: readonly [plural: string, singular: string, suffix?: string],
): Verified[] {
  const good = items.filter(isGood).length;
  const text = `${good} of ${items.length} ${items.length === 1 ? singular : plural}${suffix}`;
  return items.length === 0 ? [] : [{ text, isComplete: good === items.length, part }];
}

function verifyHosts(facts: FactsView): readonly Verified[] {
  const hosts = answeringNodes(facts).map((node) => node.facts);
  const unread = [...membersByName(facts).keys()].filter((member) => !nodesByMember(facts).get(member)?.up);
  const suffix = unread.length > 0 ? `, without those of ${unread.join(', ')}` : '';
  // The free space of a dataset does not show how full its pool is.
  const disks = answeringNodes(facts)
    .flatMap(({ target }) => systemDisksOf(facts, target))
    .filter((disk) => zpoolOf(disk) === undefined || !hasSpace(disk));
  const zpools = hosts.flatMap((host) => host.zpools ?? []);
  const arrays = hosts.flatMap((host) => host.arrays ?? []);
  return [
    ...count('members', disks, hasSpace, ['system disks have space', 'system disk has space', suffix]),
    ...count('members', zpools, ({ state }) => state === 'online', [
      'ZFS pools are online',
      'ZFS pool is online',
      suffix,
    ]),
    ...count('members', arrays, (array) => array.active >= array.required, [
      'RAID arrays are complete',
      'RAID array is complete',
      suffix,
    ]),
  ];
}

/**
 * Summarizes each step of the chains in docs/reference/detection.md for which there are current facts. Totals always
 * include the failed items.
 * @param conditionOf returns the availability of an instance
 */
export function listVerified(
  facts: FactsView,
  hasSeen: HasSeen,
  conditionOf: (instance: InstanceFacts) => string | undefined,
): readonly Verified[] {
  const instances = currentList(facts, lxdFacts, 'instances').filter(
    (instance) => isRunning(instance) || conditionOf(instance) !== 'stopped',
  );
  const expected = new Set(instances);
  const runningUuids = new Set(instances.filter(isRunning).map(({ uuid }) => uuid));
  const withInterfaces = instances.filter(
    (instance) => (instance.reportsAddresses || !isRunning(instance)) && instance.nics.length > 0,
  );
  const affected = instances.filter((instance) => isRunning(instance) && conditionOf(instance) === 'down');
  const silentRouters = facts
    .reachability(frrFacts)
    .filter(({ up }) => !up)
    .map(({ target }) => target);
  const ofRouters = silentRouters.length > 0 ? `, without those of ${silentRouters.join(', ')}` : '';
  const ceph = facts.of(cephFacts).flatMap((target) => (target.up && isFresh(target.facts) ? target.facts : []));
  const ports = currentList(facts, ovnFacts, 'ports').filter(({ instanceUuid, state }) => {
    const instance = instancesByUuid(facts).get(instanceUuid);
    return instance && expected.has(instance) && state !== 'disabled';
  });
  const sessions = currentList(facts, frrFacts, 'peers').filter(({ adminDown }) => !adminDown);
  const providers = sessions.filter(({ role }) => role === 'transit');
  const probes = listProbes({ facts, hasSeen }).filter(
    ({ condition }) => condition !== 'idle' && condition !== 'unreached',
  );
  return [
    ...count('members', currentList(facts, lxdFacts, 'members'), ({ status }) => status === 'online', [
      'servers are online',
      'server is online',
    ]),
    ...verifyHosts(facts),
    ...count('hardware', facts.reachability(bmcFacts), ({ up }) => up, [
      'BMCs answer',
      'BMC answers',
      describeMissingBmcs(facts),
    ]),
    ...count('instances', instances, isRunning, [
      'instances run',
      'instance runs',
      affected.length > 0 ? `, ${affected.length} of them affected by a fault` : '',
    ]),
    ...count(
      'instances',
      withInterfaces,
      (instance) => isRunning(instance) && instance.nics.some(({ addresses }) => addresses.length > 0),
      ['instances have an address', 'instance has an address'],
    ),
    ...count(
      'storage',
      ceph.flatMap(({ osds = [] }) => osds),
      isOsdUp,
      ['OSDs are up', 'OSD is up'],
    ),
    ...count(
      'storage',
      ceph.flatMap(({ pools = [] }) => pools),
      ({ inactivePgs }) => inactivePgs === 0,
      ['Ceph pools serve all data', 'Ceph pool serves all data'],
    ),
    ...count(
      'network',
      ports,
      ({ chassis, instanceUuid, state }) => chassis !== undefined && state === 'up' && runningUuids.has(instanceUuid),
      ['OVN ports are bound and up', 'OVN port is bound and up'],
    ),
    ...count('network', currentList(facts, ovnFacts, 'gateways'), ({ active }) => active, [
      'networks have a gateway',
      'network has a gateway',
    ]),
    ...count('routing', sessions, ({ established }) => established, [
      'BGP sessions are up',
      'BGP session is up',
      ofRouters,
    ]),
    ...count('routing', providers, ({ withRoutes }) => withRoutes?.received.length && withRoutes.advertised.length, [
      'sessions with providers exchange routes',
      'session with a provider exchanges routes',
      ofRouters,
    ]),
    ...count('services', dnsServers(facts), ({ server }) => server.hasAnswered, [
      'DNS servers answer',
      'DNS server answers',
    ]),
    ...count('services', backendsOf(facts), ({ servers }) => servers.some(({ isUp }) => isUp), [
      'backends have a server',
      'backend has a server',
    ]),
    ...count('services', probes, ({ condition }) => condition === 'passes', ['probes pass', 'probe passes']),
  ];
}
