import type { DatedFinding } from '../../../checks/framework/finding.ts';
import { listUnpoweredThings } from '../../../checks/hardware/servers.ts';
import type { FactsOf, FactsView } from '../../../engine/insight.ts';
import { lacksWear, listDrives } from '../../../model/hardware/drives/drives.ts';
import { currentList, knownList } from '../../../model/known-list.ts';
import { nodesByMember } from '../../../model/members/hosts.ts';
import {
  hostsByMember,
  membersByName,
  powerByMember,
  showsSignsOfLife,
} from '../../../model/members/index-of-members.ts';
import { type BridgeDnsCondition, bridgeDnsByServer } from '../../../model/network/bridge-dns.ts';
import { linksAndBonds } from '../../../model/network/links.ts';
import { backendsOf } from '../../../model/services/backends.ts';
import { listPrograms } from '../../../model/services/programs.ts';
import { isFresh, isOsdUp } from '../../../model/storage/ceph-layout.ts';
import type { Thing, ThingKind } from '../../../model/things.ts';
import { thingOf } from '../../../model/things.ts';
import { dnsThing, linkThing, portThing, sessionThing } from '../../../model/things-of-facts.ts';
import { listStatelessParts } from '../../../model/watching/not-verified/stateless-parts.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { dnsFacts } from '../../../sources/dns/facts.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { switchFacts } from '../../../sources/switch/facts.ts';
import type { Usage } from '../../../usage/usage.ts';
import type { Look } from './looks.ts';

const diskLists: readonly string[] = ['hostFilesystems', 'zpools', 'arrays'];

/** Things without current data. Their parts have none either. */
export function listUnread(facts: FactsView): readonly Thing[] {
  const silent = <F extends object>(source: FactsOf<F>) => facts.of(source).filter(({ up }) => !up);
  const namesOfSilent = (source: FactsOf<object>) =>
    facts.reachability(source).flatMap(({ target, up }) => (up ? [] : target));
  const all = (kinds: readonly ThingKind[], ...keys: string[]) => kinds.map((kind) => thingOf(kind, ...keys));
  const old = <F extends object>(source: FactsOf<F>, list: keyof F & string) =>
    facts
      .of(source)
      .filter(({ oldLists }) => oldLists?.includes(list))
      .map(({ target }) => target);
  return [
    ...old(lxdFacts, 'instances').map(() => thingOf('instance')),
    ...old(lxdFacts, 'networks').map(() => thingOf('network')),
    ...old(lxdFacts, 'links').map((member) => thingOf('link', member)),
    ...[...nodesByMember(facts).values()]
      .filter(({ oldLists, up }) => !up || oldLists?.some((list) => diskLists.includes(list)))
      .map(({ target }) => thingOf('disk', target)),
    ...old(ovnFacts, 'gateways').map(() => thingOf('gateway')),
    ...old(frrFacts, 'peers').map((router) => thingOf('session', router)),
    ...old(switchFacts, 'ports').map((name) => thingOf('port', name)),
    ...old(bmcFacts, 'powerSupplies').map((member) => thingOf('supply', member)),
    ...old(bmcFacts, 'fans').map((member) => thingOf('fan', member)),
    ...namesOfSilent(lxdFacts).flatMap((target) => {
      if (target === 'instances') return thingOf('instance');
      return target === 'cluster' ? all(['voter', 'network']) : all(['voter', 'link'], target);
    }),
    ...linksAndBonds(facts).flatMap((link) => (link.up === undefined ? linkThing(link) : [])),
    ...facts.of(cephFacts).flatMap(({ facts: ceph, up }) => {
      if (up && isFresh(ceph)) return [];
      // The monitors report their quorum themselves.
      const monitors = (ceph.mons?.mons ?? []).flatMap(({ inQuorum, name }) => (inQuorum ? [] : thingOf('mon', name)));
      return [...all(['osd', 'mgr', 'mds', 'cephpool']), ...monitors];
    }),
    ...silent(ovnFacts).flatMap(({ facts: { databases, tunnels = [] } }) => [
      ...(databases ? all(['northbound', 'southbound', 'gateway']) : []),
      ...tunnels.map(({ member }) => thingOf('tunnel', member)),
    ]),
    ...silent(bmcFacts).flatMap(({ facts: bmc, target }) =>
      all(['supply', 'fan', 'sensor', 'part'], bmc.member || target),
    ),
    ...listDrives(facts)
      .filter((drive) => !drive.isVerified || lacksWear(drive))
      .map(({ thing }) => thing),
    ...listStatelessParts(facts).map(({ id, kind, owner }) => thingOf(kind, owner, id)),
    ...namesOfSilent(switchFacts).flatMap((target) => all(kindsOfSwitch, target)),
    ...namesOfSilent(frrFacts).flatMap((target) => all(kindsOfRouter, target)),
    ...(facts.of(frrFacts).some(({ up }) => up) ? [] : all(['vrrp'])),
    ...silent(dnsFacts).flatMap(({ facts: { server } }) => (server ? dnsThing(server) : [])),
    ...listSilentBridgeDns(facts, ['unread']),
    ...listPrograms(facts).flatMap(({ answers, thing }) => (answers ? [] : thing)),
  ];
}

const listSilentBridgeDns = (facts: FactsView, conditions: readonly BridgeDnsCondition[]): readonly Thing[] =>
  [...bridgeDnsByServer(facts).values()]
    .filter(({ condition, isCorrect }) => !isCorrect && conditions.includes(condition))
    .map(({ server }) => dnsThing(server));

/** The kinds of things whose first key is the name of a router, or of a switch. */
export const kindsOfRouter: readonly ThingKind[] = ['router', 'daemon', 'session', 'bfd', 'route'];
export const kindsOfSwitch: readonly ThingKind[] = ['switch', 'port', 'supply', 'fan', 'temperature'];

/** Things that are not in operation. Without a finding, that is intended. */
export const listIdle = (facts: FactsView): readonly Thing[] => [
  ...facts
    .of(frrFacts)
    .flatMap(({ facts: { peers = [] }, target }) =>
      peers.flatMap((peer) => (peer.established ? [] : sessionThing(target, peer))),
    ),
  ...facts
    .of(switchFacts)
    .flatMap(({ facts: { ports = [] }, target }) =>
      ports.flatMap(({ ifName, isUp }) => (isUp ? [] : portThing(target, ifName))),
    ),
  ...backendsOf(facts).flatMap(({ name, servers }) =>
    servers.some(({ isUp }) => isUp) ? [] : thingOf('backend', name),
  ),
  ...currentList(facts, cephFacts, 'osds').flatMap((osd) => (isOsdUp(osd) ? [] : thingOf('osd', osd.id))),
  ...listSilentBridgeDns(facts, ['stopped', 'outdated']),
  ...listUnpoweredThings(facts),
];

/** What the cluster and its BMC say about a server. */
export function readServer(facts: FactsView, name: string): { readonly look: Look; readonly word: string } {
  const [member, isPowered] = [membersByName(facts).get(name), powerByMember(facts).get(name)];
  if (isPowered === false) return { look: 'off', word: 'powered off' };
  if (member?.status === 'offline') {
    if (member.answers) return { look: 'unknown', word: 'misses heartbeats' };
    return { look: 'unknown', word: showsSignsOfLife(facts, name) ? 'daemon is down' : 'offline' };
  }
  if (member)
    return member.answers ? { look: 'ok', word: member.status } : { look: 'unknown', word: 'does not answer' };
  const runs = isPowered || nodesByMember(facts).get(name)?.up;
  // It may be a member of a cluster that does not answer.
  const isUnlisted = facts.reachability(lxdFacts).length > 0 && membersByName(facts).size === 0;
  return { look: runs && !isUnlisted ? 'ok' : 'unknown', word: runs ? 'powered on' : 'not read' };
}

/** A pool that reports no usage is not known to work. */
export function listUnmeasuredPools(facts: FactsView, usage: Usage): readonly Thing[] {
  const members = [...hostsByMember(facts).keys(), ...membersByName(facts).keys()];
  return (knownList(facts, lxdFacts, 'pools') ?? [])
    .filter(({ name }) =>
      [name, ...members.map((member) => `${name}/${member}`)].every((id) => usage.now('poolUsed', id) === undefined),
    )
    .map(({ name }) => thingOf('pool', name));
}

/** No server answers, and a probe, a BMC or another daemon shows an outage. Silence alone proves nothing. */
export function areAllServersDown(findings: readonly DatedFinding[]): boolean {
  const silent = findings.find(({ silence }) => silence === 'total');
  return (
    silent !== undefined && findings.some(({ cause, state }) => state === 'broken' && cause?.thing === silent.thing)
  );
}
