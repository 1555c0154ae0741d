import { enumerate, plural } from '../checks/framework/finding.ts';
import { hasLoneProject } from '../checks/framework/lone-project.ts';
import { gibibytes } from '../engine/units.ts';
import { instanceName, instancesByName } from '../model/instances/index-of-instances.ts';
import { currentList } from '../model/known-list.ts';
import { currentVswitches } from '../model/network/uplinks.ts';
import { oncePerView } from '../model/once-per-view.ts';
import { chassisBehind } from '../model/redundancy/services/gateways.ts';
import { type Destination, isPinnedToMember } from '../model/redundancy/survival/destinations.ts';
import { evacuationFits } from '../model/redundancy/survival/memory.ts';
import { thingId } from '../model/things.ts';
import { instanceThing } from '../model/things-of-facts.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import { MAX_CHANGE_DELAY_MS, ovnFacts } from '../sources/ovn/facts.ts';
import type { Cluster, Judge, Reboot } from './reboot.ts';
import { already, hasReason, holds, note, type Outcome, unknown, wouldFail } from './result.ts';

/** Returns a test that each instance that is not bound to the member has a destination, and can start there. */
export function prepareInstances(cluster: Cluster): Judge {
  const judgeOvn = prepareOvn(cluster);
  return (reboot) => judgeInstances(reboot, judgeOvn);
}

export const refuseEphemeral: Judge = ({ ephemeral }) =>
  ephemeral.map((instance) =>
    wouldFail({
      check: 'InstanceDown',
      thing: instanceThing(instance).id,
      text: `the evacuation would delete the ephemeral instance ${instanceName(instance)}`,
      remedy: 'wait until it has ended, or stop it yourself',
    }),
  );

export const warnOfEphemeral: Judge = ({ ephemeral, facts }) =>
  ephemeral.map((instance) => {
    const name = hasLoneProject({ facts }) ? instance.name : instanceName(instance);
    return note(`the reboot deletes the ephemeral instance ${name}`);
  });

type OvnJudge = (candidates: ReadonlySet<string>) => readonly Outcome[];

function judgeInstances(reboot: Reboot, judgeOvn: OvnJudge): readonly Outcome[] {
  const mobile = reboot.destinations.filter((destination) => !isPinnedToMember(destination));
  if (mobile.length === 0) return [holds('instances', 'no running instance has to move')];
  const placement = mobile.flatMap(judgeDestination);
  if (hasReason(placement)) return placement;
  const candidates = new Set<string>();
  for (const members of new Set(mobile.map(({ members }) => members)))
    for (const name of members ?? []) candidates.add(name);
  const obstacles = [...judgeStorageAndNetworks(reboot, candidates), ...judgeOvn(candidates)];
  const text = `${plural(mobile.length, 'instance')} can move to ${enumerate([...candidates])}`;
  return [...(hasReason(obstacles) ? obstacles : [holds('instances', text)]), ...judgeMemory(reboot)];
}

function judgeDestination({ instance, members, obstacle }: Destination): readonly Outcome[] {
  const common = { check: 'InstanceDown', thing: instanceThing(instance).id } as const;
  const name = instanceName(instance);
  if (members === undefined) {
    const remedy = 'evacuate the member, and ask again';
    return [unknown({ ...common, text: `a placement scriptlet decides where ${name} goes`, remedy }, 'then')];
  }
  if (members.length > 0) return [];
  const text = `no other member may run ${name} (${obstacle?.replaceAll('_', ' ') ?? 'none is online'})`;
  return [wouldFail({ ...common, text, remedy: 'make another member eligible, or set cluster.evacuate=stop' })];
}

function judgeMemory({ facts, member }: Reboot): readonly Outcome[] {
  const loss = evacuationFits(facts).get(member) ?? 'inexact';
  if (loss === 'inexact')
    return [note('the reported memory usage is too inexact to verify that the instances fit elsewhere')];
  const common = { check: 'MemberLossNotSurvivable', thing: thingId('server', member) } as const;
  if (loss === 'hidden-by-cache') {
    const text = `the other members only have memory for the instances of ${member} if the cache of ZFS shrinks, and its size is unknown`;
    const remedy = 'let rackwatch read node_exporter with its collector zfs on them, or lower zfs_arc_max';
    return [unknown({ ...common, text, remedy }, 'then')];
  }
  const margin = gibibytes(Math.abs(loss.margin?.bytes ?? 0));
  if (loss.survives) return [holds('instances', `the other members have enough memory, with ${margin} to spare`)];
  return [
    wouldFail({
      ...common,
      text: `the other members lack memory for the instances of ${member}`,
      remedy: `free ${margin} on them, or stop instances`,
    }),
  ];
}

const listFailed = oncePerView((facts) => ({
  failedPools: currentList(facts, lxdFacts, 'failedPools'),
  failedNetworks: currentList(facts, lxdFacts, 'failedNetworks'),
}));

/** LXD does not consider the state of pools and networks when it chooses a member. */
function judgeStorageAndNetworks({ facts, moving }: Reboot, candidates: ReadonlySet<string>): readonly Outcome[] {
  const { failedNetworks, failedPools } = listFailed(facts);
  if (failedPools.length + failedNetworks.length === 0) return [];
  const instances = [...moving].flatMap((name) => instancesByName(facts).get(name) ?? []);
  const pools = failedPools
    .filter(({ member }) => member === undefined || candidates.has(member))
    .filter(({ name }) => instances.some((instance) => instance.pools.includes(name)))
    .map(({ managementError, member, name }) =>
      already({
        check: managementError ? 'StoragePoolUnmanageable' : 'StoragePoolUnavailable',
        thing: thingId('pool', name, ...(member ? [member] : [])),
        text: `moving instances need the storage pool ${name}, which ${managementError ? 'cannot be managed' : 'is unavailable'}${member ? ` on ${member}` : ''}`,
        remedy: 'repair the pool',
      }),
    );
  const networks = failedNetworks
    .filter(({ member }) => candidates.has(member))
    .filter(({ name, project }) =>
      instances.some(
        (instance) =>
          ['default', instance.project].includes(project) && instance.nics.some(({ network }) => network === name),
      ),
    )
    .map(({ member, name, project }) =>
      already({
        check: 'NetworkUnavailable',
        thing: thingId('network', project, name, member),
        text: `moving instances need the network ${project}/${name}, which is not started on ${member}`,
        remedy: 'start the network there',
      }),
    );
  return [...pools, ...networks];
}

/** An instance that moves needs ovn-northd, and the ovn-controller of its new member. */
function prepareOvn({ facts, nowMs }: Cluster): OvnJudge {
  const chassis = currentList(facts, ovnFacts, 'chassis').filter(({ stale }) => !stale);
  const lagging = chassisBehind(chassis, nowMs);
  const stuck = new Set([
    ...chassis.filter((one) => lagging.includes(one.chassis)).map(({ member }) => member),
    ...currentList(facts, ovnFacts, 'stalledControllers').map(({ member }) => member),
    ...currentVswitches(facts).flatMap(({ controller = 'connected', member }) =>
      controller === 'connected' ? [] : [member],
    ),
  ]);
  const judgeControllers: OvnJudge = (candidates) =>
    [...stuck]
      .filter((member) => candidates.has(member))
      .map((member) =>
        already({
          check: 'OvnChassisBehind',
          thing: thingId('controller', member),
          text: `ovn-controller of ${member} would not connect the instances that move there`,
          remedy: 'restart it',
        }),
      );
  const northd = facts.of(ovnFacts).flatMap(({ facts: { hasChangesOfUnknownAge, northdStalledSinceMs = nowMs } }) => {
    const objection = {
      check: 'OvnNorthdStuck',
      thing: thingId('northd', 'active'),
      text: 'network changes are waiting for ovn-northd, which moving instances need',
      remedy: 'wait, or restart the active ovn-northd',
    } as const;
    if (nowMs - northdStalledSinceMs > MAX_CHANGE_DELAY_MS) return [already(objection)];
    return hasChangesOfUnknownAge ? [unknown(objection)] : [];
  });
  return (candidates) => [...judgeControllers(candidates), ...northd];
}
