import type { FactsView } from '../engine/insight.ts';
import { hasKnownState, isRunning, viewCluster } from '../model/cluster-view.ts';
import { instanceName } from '../model/index-of-instances.ts';
import { powerByMember } from '../model/index-of-members.ts';
import { displacedInstances, isInService } from '../model/instances.ts';
import { instancesWithoutDestination, isPinnedToMember } from '../model/survival/destinations.ts';
import { type InstanceFacts, lxdFacts } from '../sources/lxd/facts.ts';
import { instanceWithoutDestination } from './alerts.ts';
import { type Check, defineCheck } from './check.ts';
import type { Fault } from './finding.ts';
import { thingId } from './things.ts';

export const instanceChecks: readonly Check[] = [
  defineCheck(
    {
      name: 'InstanceDown',
      part: 'instances',
      needs: { source: lxdFacts, collectors: ['instances'], subject: 'the state of the instances' },
    },
    ({ facts }) => findDownInstances(facts),
  ),
  defineCheck({ name: 'InstanceDisplaced', part: 'instances' }, ({ facts }) =>
    displacedInstances(viewCluster(facts)).map((instance) => ({
      ...instanceFields(instance),
      state: 'info',
      plural: 'instances did not return after a maintenance',
      text: `${instanceName(instance)} did not return after a maintenance`,
    })),
  ),
  defineCheck(
    { name: 'InstanceWithoutDestination', part: 'instances', alert: instanceWithoutDestination },
    ({ facts }) =>
      instancesWithoutDestination(facts)
        .filter((destination) => !isPinnedToMember(destination))
        .map(({ instance }) => ({
          ...instanceFields(instance),
          state: 'info',
          plural: 'instances may run on no other member',
          text: `${instanceName(instance)} can only run on ${instance.member}`,
        })),
  ),
];

export const instanceId = ({ name, project }: Pick<InstanceFacts, 'name' | 'project'>): string =>
  thingId('instance', project, name);

const instanceFields = (instance: InstanceFacts) => ({
  thing: instanceId(instance),
  name: instanceName(instance),
  member: instance.member,
  dependsOn: [
    thingId('server', instance.member),
    // Lists both forms of the pool id: with the member for a local pool, and without it for a shared pool.
    ...instance.pools.flatMap((pool) => [thingId('pool', instance.member, pool), thingId('pool', pool)]),
  ],
});

/**
 * Reports instances that should be running but are not, or whose state is unknown. An instance on a powered-off member
 * is down. If its member has power but does not answer, the instance may still run.
 */
function findDownInstances(facts: FactsView): readonly Fault[] {
  const view = viewCluster(facts);
  return (view.instances ?? []).flatMap((instance): Fault[] => {
    const hasPower = powerByMember(facts).get(instance.member) !== false;
    const isKnown = hasKnownState(instance, view);
    if (isKnown && ((hasPower && isRunning(instance)) || !isInService(instance))) return [];
    const fields = instanceFields(instance);
    const { name } = fields;
    if (isKnown || !hasPower)
      return [
        { ...fields, state: 'broken', text: `${name} is down`, plural: 'instances are down', isOutOfService: true },
      ];
    const text = `the state of ${name} is unknown`;
    return [{ ...fields, state: 'unknown', text, plural: 'instances have an unknown state' }];
  });
}
