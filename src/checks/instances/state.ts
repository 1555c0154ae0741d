import { viewCluster } from '../../model/cluster-view.ts';
import { instanceName, knownInstances } from '../../model/instances/index-of-instances.ts';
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
import {
  defineFault,
  type FaultDefinition,
  inProject,
  mutedWithMember,
  projectOption,
  projectSuffix,
  type SelectFindings,
} from '../framework/definition.ts';
import { afterAChange } from '../framework/delay-rules.ts';
import { isAbsence, ofMember } from '../framework/finding.ts';
import { fromHistory, heldAs, heldLxd } from '../framework/recordings.ts';
import { delay, promql, template } from '../framework/template.ts';
import { commandToMoveBack, commandToStart } from './commands.ts';
import { ifFrozen } from './frozen.ts';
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

const adviceIfFrozen = template`Unless a copy or a snapshot is running, resume it: lxc (or incus) start {{ $labels.name }}${projectOption}`;

const adviceIfStopped = template`If it has crashed, read its console log before a start erases it: lxc (or incus) console {{ $labels.name }} --show-log${projectOption}. For a failed start, or a virtual machine on LXD, use info instead of console.`;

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
    file: 'lxd',
    component: 'instances',
    severity: 'warning',
    comment: ['Without a sign of a crash or a failed start, rackwatch exposes the series four minutes later.'],
    for: ['1m', 'an instance that restarts itself stops first'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    firesFor: downInstances,
    summary: template`{{ $labels.name }}${projectSuffix} is ${ifFrozen('frozen', 'down')}`,
    description: template`
      {{ $labels.name }}${inProject} on {{ $labels.member }} should run, but does not.
      ${ifFrozen(adviceIfFrozen, adviceIfStopped)}
    `,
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
    file: 'lxd',
    component: 'instances',
    severity: 'info',
    for: ['2h', 'time to move the instance back manually'],
    labels: { absent: '{{ $labels.origin }}', maintenance: 'expected' },
    thingLabels: ['project', 'name'],
    otherLabels: ['member', 'origin'],
    summary: template`{{ $labels.name }}${projectSuffix} has not returned to its member`,
    description: template`
      {{ $labels.name }} is still on {{ $labels.member }}, although {{ $labels.origin }}, from which it was evacuated,
      returned ${delay} ago. To move it back, stop it, run lxc (or incus) move {{ $labels.name }} --target
      {{ $labels.origin }}${projectOption}, and start it again. Don't stop an ephemeral instance, because that deletes
      it.
    `,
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
    file: 'lxd',
    component: 'instances',
    severity: 'info',
    for: ['60m', 'time to change several members, groups or projects'],
    labels: mutedWithMember,
    summary: '{{ $labels.name }} can only run on {{ $labels.member }}',
    description: template`
      If {{ $labels.member }} fails or is evacuated, {{ $labels.name }} stays down, even if other members have enough
      memory. Compare its architecture, cluster group and project with lxc (or incus) cluster list.
    `,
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
    file: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['1m', 'an instance that restarts itself stops first'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name'],
    otherLabels: ['member'],
    summary: template`{{ $labels.name }}${projectSuffix} has stopped by itself`,
    description: template`
      {{ $labels.name }}${inProject} on {{ $labels.member }} has stopped without a request: it was shut down from
      inside, or its first process ended. The server does not start it again. Read its console log before a start erases
      it: lxc (or incus) console {{ $labels.name }} --show-log${projectOption}. For a virtual machine on LXD, use info
      instead of console.
    `,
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
    file: 'lxd',
    component: 'instances',
    severity: 'none',
    comment: ['Notifies nobody, because the owner may want it that way.'],
    for: ['30m', 'time to start an instance after its import'],
    summary: '{{ $labels.name }} is stopped, but will start when its server boots',
    description: template`
      An imported backup or a restored snapshot has the power state of its original. If the instance is only a spare
      copy, set boot.autostart=false, or it starts at the next boot with the addresses of its original.
    `,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

const instanceAgentSeen = heldAs(
  'instance_agent_seen',
  fromHistory(
    'name:instance_agent_up:seen1d',
    'max_over_time(lxd_instance_agent_up[1d]) == 1 or max_over_time(incus_instance_agent_up[1d]) == 1',
  ),
);

const instanceAgentGone = defineFault({
  name: 'InstanceAgentGone',
  applies: withVirtualMachines,
  alert: {
    file: 'lxd',
    component: 'instances',
    severity: 'info',
    comment: [
      'Ignores virtual machines that never had an agent, such as those with another operating system. The recording',
      'rule `instance_agent_seen` queries the metrics of LXD and Incus separately, because max_over_time() removes',
      'the metric name: on the day of a migration from LXD to Incus, one selector for both would return duplicate',
      'series.',
    ],
    expr: promql`${heldLxd('instance_agent_up')} == 0 and ${instanceAgentSeen}`,
    for: ['30m', 'the agent of a virtual machine starts last, also during upgrades'],
    summary: template`The agent in {{ $labels.name }}${projectSuffix} does not respond any more`,
    description: template`
      The agent of the virtual machine {{ $labels.name }}${inProject} responded within the last
      day, but not for ${delay}. The virtual machine runs, but its memory, file systems and addresses are unknown, and
      alerts about them cannot fire. Start the agent in it with systemctl start lxd-agent (or incus-agent).
    `,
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
