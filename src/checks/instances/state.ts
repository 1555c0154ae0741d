import { viewCluster } from '../../model/cluster-view.ts';
import { instanceName, instancesByName, knownInstances } from '../../model/instances/index-of-instances.ts';
import {
  displacedInstances,
  expectsRunning,
  isInService,
  isStoppedOnPurpose,
  selfStoppedInstances,
} from '../../model/instances/instances.ts';
import { instancesWithoutDestination, isPinnedToMember } from '../../model/redundancy/survival/destinations.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { probesFacts } from '../../sources/probes/facts.ts';
import { withSeveralServers, withVirtualMachines } from '../framework/applies.ts';
import type { CheckContext } from '../framework/check.ts';
import { type Counter, countsOf, idOfCount } from '../framework/counts.ts';
import { defineFault, type FaultDefinition, mutedWithMember, type SelectFindings } from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { type Fault, isAbsence, ofMember } from '../framework/finding.ts';
import { isCurrent, untilMeasured } from '../framework/measured.ts';
import { commandToMoveBack, commandToStart } from './commands.ts';
import { findDownInstances, instanceFields, pluralStopHints, quoteLastFailure, whileItMayRestart } from './stopped.ts';
import { instanceStopUnexplained } from './unexplained-stops.ts';

/** The instances of an absent server need no alerts of their own. */
const downInstances: SelectFindings = (findings) => {
  const absent = new Set(
    findings
      .filter((one) => isAbsence(one) && (one.state === 'broken' || one.planned === 'absent'))
      .map(({ name }) => name),
  );
  return findings.filter(({ check, member = '' }) => check === 'InstanceDown' && !absent.has(member));
};

const instanceDown = defineFault({
  name: 'InstanceDown',
  allowsExceptions: true,
  action: 'Start NAME',
  command: commandToStart,
  quotesError: true,
  pluralHints: pluralStopHints,
  inputs: ['all-instances'],
  delays: [afterAChange, whileItMayRestart],
  metrics: ['lxd_instance_state'],
  check: {
    part: 'instances',
    needs: { source: lxdFacts, collectors: ['instances'], subject: 'the state of the instances' },
    restsOn: probesFacts,
    find: findDownInstances,
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['1m', 'an instance that restarts itself stops first'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    // A replica that has missed a crash would report it once more, as a requested stop.
    isAboutReach: true,
    firesFor: downInstances,
    dashboard: ['rackwatch-instance', 'Expected state'],
  },
});

const instanceDisplaced = defineFault({
  name: 'InstanceDisplaced',
  allowsExceptions: true,
  applies: withSeveralServers,
  action: 'Move NAME back when a restart is acceptable',
  command: commandToMoveBack,
  metrics: ['lxd_instance_state'],
  check: {
    part: 'instances',
    find: ({ facts }) =>
      displacedInstances(viewCluster(facts)).map((instance) => ({
        ...instanceFields(instance),
        labels: { project: instance.project, name: instance.name, origin: instance.evacuateOrigin },
        state: 'info',
        plural: 'instances did not return after a maintenance',
        text: `${instanceName(instance)} did not return after a maintenance`,
      })),
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'info',
    for: ['2h', 'time to move the instance back manually'],
    labels: { absent: 'origin', maintenance: 'expected' },
    thingLabels: ['project', 'name'],
    otherLabels: ['member', 'origin'],
    dashboard: ['rackwatch-instances', 'Displaced instances'],
  },
});

const instanceWithoutDestination = defineFault({
  name: 'InstanceWithoutDestination',
  allowsExceptions: true,
  applies: withSeveralServers,
  action: 'Allow NAME to run on another server',
  check: {
    part: 'instances',
    find: ({ facts }) =>
      instancesWithoutDestination(facts)
        .filter((destination) => !isPinnedToMember(destination))
        .map(({ instance }) => ({
          ...instanceFields(instance),
          state: 'info',
          plural: 'instances may run on no other member',
          text: `${instanceName(instance)} can only run on ${instance.member}`,
        })),
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'info',
    for: ['60m', 'time to change several members, groups or projects'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

const instanceEndedByItself = defineFault({
  name: 'InstanceEndedByItself',
  allowsExceptions: true,
  action: 'Read the log, and start NAME',
  command: commandToStart,
  quotesError: true,
  collectors: ['events'],
  delays: [whileItMayRestart],
  check: {
    part: 'instances',
    find: ({ facts }) =>
      selfStoppedInstances(viewCluster(facts))
        .filter((instance) => !isStoppedOnPurpose(instance))
        .map((instance) => ({
          state: 'broken',
          thing: instanceThing(instance),
          name: instanceName(instance),
          labels: { project: instance.project, name: instance.name },
          text: `${instanceName(instance)} has stopped by itself`,
          plural: 'instances have stopped by themselves',
          isOutOfService: true,
          ...ofMember(instance.member),
          ...quoteLastFailure(instance, facts),
        })),
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['1m', 'an instance that restarts itself stops first'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    dashboard: ['rackwatch-instance', 'OOM kills and crashes'],
  },
});

const instanceStartsAtBoot = defineFault({
  name: 'InstanceStartsAtBoot',
  allowsExceptions: true,
  action: 'Start NAME, or set boot.autostart=false',
  collectors: ['instances'],
  check: {
    part: 'instances',
    find: ({ facts }) =>
      (knownInstances(facts) ?? [])
        .filter((instance) => instance.isDormant && expectsRunning(instance) && !isInService(instance))
        .map((instance) => ({
          state: 'info',
          thing: instanceThing(instance),
          name: instanceName(instance),
          member: instance.member,
          text: `${instanceName(instance)} is stopped, but will start when its server boots`,
          plural: 'instances are stopped, but will start when their server boots',
        })),
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    // The owner may want it that way.
    severity: 'none',
    for: ['30m', 'time to start an instance after its import'],
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

/** The count with the key `up` outlasts its agent by a day. Virtual machines that never had an agent lack it. */
const agents: Counter = {
  counts: 'value',
  windowMinutes: 24 * 60,
  isStored: true,
  read({ samples }, visit) {
    for (const metric of ['lxd_instance_agent_up', 'incus_instance_agent_up'])
      samples(metric, ['project', 'name'], (keys, value) => visit([...keys, value === 1 ? 'up' : 'down'], 1));
  },
};

function findLostAgents({ counts, facts }: CheckContext): readonly Fault[] {
  const silent = countsOf(counts, agents).filter((count) => isCurrent(count) && count.keys[2] === 'down');
  return silent.flatMap(({ keys: [project = '', name = ''] }): Fault | [] => {
    const instance = instancesByName(facts).get(`${project}/${name}`);
    if (!instance || !counts.get(agents)?.has(idOfCount([project, name, 'up']))) return [];
    return {
      ...instanceFields(instance),
      state: 'info',
      labels: { project, name },
      text: `the agent in ${project}/${name} does not respond any more`,
      plural: 'agents of virtual machines do not respond any more',
      hint: 'Its memory, file systems and addresses are unknown',
    };
  });
}

const instanceAgentGone = defineFault({
  name: 'InstanceAgentGone',
  action: 'Start the agent in NAME',
  applies: withVirtualMachines,
  metrics: ['lxd_instance_agent_up'],
  check: {
    part: 'instances',
    counter: agents,
    find: findLostAgents,
    lacksInput: untilMeasured(agents, ['project', 'name'], lxdFacts),
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'info',
    for: ['30m', 'the agent of a virtual machine starts last, also during upgrades'],
    thingLabels: ['project', 'name'],
    dashboard: ['rackwatch-instance', 'VM agent'],
  },
});

export const stateFaults: readonly FaultDefinition[] = [
  instanceDown,
  instanceDisplaced,
  instanceWithoutDestination,
  instanceEndedByItself,
  instanceStopUnexplained,
  instanceStartsAtBoot,
  instanceAgentGone,
];
