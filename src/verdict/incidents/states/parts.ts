import type { DatedFinding } from '../../../checks/framework/finding.ts';
import type { FactsView } from '../../../engine/insight.ts';
import { isRunning } from '../../../model/cluster-view.ts';
import { drivesByMember, thingsOfDrive } from '../../../model/hardware/drives/drives.ts';
import { instancesByName } from '../../../model/instances/index-of-instances.ts';
import { knownList } from '../../../model/known-list.ts';
import { nodesByMember, zpoolThing } from '../../../model/members/hosts.ts';
import { gatewaysByNetwork, networksByName, ovnNamesByNetwork } from '../../../model/network/index-of-networks.ts';
import type { Path, PathFaults } from '../../../model/network/paths/path.ts';
import { pathToServer, toPath } from '../../../model/network/paths/path.ts';
import { pathsToDisks, stepsInCeph } from '../../../model/network/paths/to-disks.ts';
import { pathsToInternet, stepsOfNetwork } from '../../../model/network/paths/to-internet.ts';
import { cephPoolsOf } from '../../../model/storage/storage-pools.ts';
import type { Thing, ThingKind } from '../../../model/things.ts';
import { thingOf } from '../../../model/things.ts';
import { instanceThing } from '../../../model/things-of-facts.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { switchFacts } from '../../../sources/switch/facts.ts';
import { kindsOfRouter, kindsOfSwitch } from './readings.ts';

const poolNamed = (facts: FactsView, name: string) =>
  knownList(facts, lxdFacts, 'pools')?.find((pool) => pool.name === name);

/** The things whose faults count as those of this one, including itself. */
export function partsOfThing(facts: FactsView, thing: Thing): readonly Thing[] {
  const { keys, kind } = thing;
  const name = keys.join('/');
  const ofDevice = (source: string, kinds: readonly ThingKind[]) => [
    thingOf('target', source, name),
    thingOf('missing', source, name),
    ...kinds.map((part) => thingOf(part, name)),
  ];
  switch (kind) {
    case 'instance':
      return [thing, thingOf('nic', ...keys)];
    case 'drive':
      return (
        drivesByMember(facts)
          .get(keys[0] ?? '')
          ?.filter((drive) => drive.thing.id === thing.id)
          .flatMap(thingsOfDrive) ?? [thing]
      );
    case 'northbound':
    case 'southbound':
      return [thing, thingOf('database', kind)];
    case 'router':
      return ofDevice(frrFacts.source, kindsOfRouter);
    case 'switch':
      return ofDevice(switchFacts.source, kindsOfSwitch);
    case 'network': {
      const parts = [thing, thingOf('listener', ...keys)];
      const gateway = gatewaysByNetwork(facts).get(name);
      if (gateway) parts.push(thingOf('gateway', gateway.network));
      const ovnName = ovnNamesByNetwork(facts).get(name);
      if (ovnName) parts.push(thingOf('network', ovnName));
      return parts;
    }
    case 'pool': {
      const pool = poolNamed(facts, name);
      const members = pool?.driver === 'zfs' ? [...nodesByMember(facts).keys()] : [];
      return [
        thingOf('pool'),
        ...members.map((member) => zpoolThing(member, pool?.zpool ?? name)),
        ...(pool ? cephPoolsOf(facts, pool) : []).map((cephPool) => thingOf('cephpool', cephPool)),
      ];
    }
    default:
      return [thing];
  }
}

/** By the id of a running instance: the known faults of the probes and backends that lead to it, and of the programs in it. */
export function indexServiceFaults(
  facts: FactsView,
  findings: readonly DatedFinding[],
): ReadonlyMap<string, readonly DatedFinding[]> {
  const index = new Map<string, DatedFinding[]>();
  for (const finding of findings.filter(({ state }) => state !== 'unknown'))
    for (const name of instancesBehind(finding)) {
      const instance = instancesByName(facts).get(name);
      if (instance && isRunning({ state: instance.lastKnownState ?? instance.state }))
        index.getOrInsert(instanceThing(instance).id, []).push(finding);
    }
  return index;
}

/** The instances that provide the service which the finding is about. */
export function instancesBehind({ affects = [], subject: { keys, kind } }: DatedFinding): readonly string[] {
  if (kind === 'probe' || kind === 'backend' || kind === 'balanced') return affects.map(({ name }) => name);
  return kind === 'program' || kind === 'dns' ? [`${keys[1]}/${keys[2]}`] : [];
}

/** The paths to what a thing needs. */
export function pathsOfThing(facts: FactsView, { keys, kind }: Thing, faults: PathFaults): readonly Path[] {
  const name = keys.join('/');
  switch (kind) {
    case 'instance': {
      const instance = instancesByName(facts).get(name);
      if (!instance) return [];
      const paths = [...pathsToDisks(facts, instance, faults), ...pathsToInternet(facts, instance, faults)];
      return paths.length > 0 ? paths : [pathToServer(facts, instance, faults)];
    }
    case 'network': {
      const network = networksByName(facts).get(name);
      return network?.kind === 'ovn' ? [toPath(name, stepsOfNetwork(facts, network, faults), faults)] : [];
    }
    case 'pool':
    case 'cephpool': {
      const pool = kind === 'pool' ? poolNamed(facts, name) : { name, driver: 'ceph' };
      return pool ? [toPath(name, stepsInCeph(facts, pool, faults), faults)] : [];
    }
    default:
      return [];
  }
}

export type KindWithPaths = 'network' | 'pool';

export function listThings(facts: FactsView, kind: KindWithPaths): readonly Thing[] {
  if (kind === 'pool') return knownList(facts, lxdFacts, 'pools')?.map(({ name }) => thingOf(kind, name)) ?? [];
  return [...networksByName(facts).values()].map(({ name, project }) => thingOf(kind, project, name));
}
