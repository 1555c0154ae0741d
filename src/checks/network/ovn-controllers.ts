import type { FactsView } from '../../engine/insight.ts';
import { currentList, knownList } from '../../model/known-list.ts';
import { currentVswitches } from '../../model/network/uplinks.ts';
import { chassisBehind, MAX_CONFIRMATION_DELAY_SECONDS } from '../../model/redundancy/services/gateways.ts';
import { thingOf } from '../../model/things.ts';
import { timing } from '../../model/timing.ts';
import { ovnFacts, type VswitchFacts } from '../../sources/ovn/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import { ifTwoSidesRepeat, type Side } from '../framework/conflicts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats, untilItsAlert } from '../framework/delay-rules.ts';
import type { Finding } from '../framework/finding.ts';
import { enumerate, type Fault, ofMember } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { measuredCheck } from '../framework/measured.ts';
import { untilWatched } from '../framework/missing-input.ts';
import { rateOf } from '../framework/readings.ts';
import { noVswitch } from './datapath.ts';
import { listServersWithoutQuorum } from './ovn-databases.ts';
import { describeBlockedRegistration } from './ovn-registration.ts';

const ovnChassisBehind = defineFault({
  name: 'OvnChassisBehind',
  action: 'Check ovn-controller on NAME',
  stableText: 'ovn-controller of NAME does not apply changes',
  inputs: ['ovn-databases', 'ovn-controller'],
  metrics: ['ovn_chassis_nb_cfg_lag'],
  check: {
    part: 'network',
    needs: { source: ovnFacts, collectors: ['chassis'], subject: 'the state of the chassis' },
    find: forEachTarget(
      ovnFacts,
      ({ chassis = [], newestConfigAtSeconds, stalledControllers = [] }, { check, nowMs, previousFindings = [] }) => {
        const behind = new Set(chassisBehind(chassis, nowMs, newestConfigAtSeconds));
        // Each change restarts the delay. A chassis that works lacks only the newest one.
        for (const { chassis: id, configLag = 0, member } of chassis)
          if (configLag > 1 && previousFindings.some((one) => one.check === check && one.name === (member || id)))
            behind.add(id);
        return [
          ...chassis
            .filter(({ chassis: id, stale }) => behind.has(id) && !stale)
            .map(({ chassis: id, configLag, member }) => ({
              ...describeBehind(member, 'does not apply the newest configuration', id),
              value: configLag,
            })),
          ...stalledControllers.map(({ member, sinceMs }) => ({
            ...describeBehind(member, 'does not bind new ports'),
            sinceMs,
          })),
        ];
      },
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    checkDelayMs: 1000 * MAX_CONFIRMATION_DELAY_SECONDS,
    for: ['5m', 'a large change takes seconds'],
    labels: mutedWithMember,
    thingLabels: ['member'],
    otherLabels: ['chassis'],
    dashboard: ['rackwatch-network', 'Pending changes'],
  },
});

function describeBehind(member: string, problem: string, chassis = ''): Fault {
  const name = member || chassis;
  const thing = thingOf('controller', name);
  const text = `ovn-controller of ${name} ${problem}`;
  return { state: 'degraded', thing, name, text, labels: { chassis }, ...ofMember(member) };
}

const ovnChassisStale = defineFault({
  name: 'OvnChassisStale',
  action: 'Delete the leftover chassis',
  stableText: 'a chassis is a leftover',
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ chassis = [] }) =>
      chassis
        .filter(({ stale }) => stale)
        .map(({ chassis: id, hostname = id }) => ({
          state: 'info',
          thing: thingOf('chassis', id),
          name: `${id} of ${hostname}`,
          text: `the chassis ${id} is a leftover of ${hostname}`,
          plural: 'chassis are leftovers',
        })),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'info',
    for: ['60m', 'the replacement of a host'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

/** Ignores hosts that only overwrite each other's row, because that already shows that both are alive. */
const listHoldersOfId = ({ subject }: Finding, facts: FactsView): readonly Side[] =>
  facts
    .of(ovnFacts)
    .filter(({ facts: { vswitch }, up }) => up && vswitch?.systemId === subject.keys[0])
    .map(({ target }) => [ovnFacts, target]);

const ovnSystemIdShared = defineFault({
  name: 'OvnSystemIdShared',
  action: 'Give NAME different system-ids',
  stableText: 'NAME have the same system-id',
  delays: [ifTwoSidesRepeat(listHoldersOfId)],
  check: {
    part: 'network',
    // The hosts overwrite the row between two reads.
    lacksInput: untilWatched(ovnFacts, timing.finding.nextRead),
    find: ({ facts }) =>
      [...hostsBySystemId(facts)]
        .filter(([, hosts]) => hosts.length > 1)
        .map(([id, hosts]) => {
          const name = enumerate(hosts);
          const text = `${name} have the same system-id ${id}, and overwrite each other's chassis`;
          return { state: 'broken', thing: thingOf('controller', id), name, text, cuts: 'ports', cutsOnly: hosts };
        }),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['2m', 'a host that is replaced by its clone'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

/**
 * Hosts by system-id. A shared id is detected in two ways: from the Open vSwitch settings of the hosts, and from hosts
 * that overwrite each other's row in the southbound database.
 */
function hostsBySystemId(facts: FactsView): ReadonlyMap<string, readonly string[]> {
  const membersById = new Map<string, string[]>();
  for (const { member, systemId } of currentVswitches(facts))
    if (systemId !== undefined) membersById.getOrInsert(systemId, []).push(member);
  const writersById = currentList(facts, ovnFacts, 'chassis').map(
    ({ chassis, writers = [] }) => [chassis, writers] as const,
  );
  return new Map([...writersById, ...[...membersById].filter(([, members]) => members.length > 1)]);
}

export const controllerProblems = {
  disconnected: 'has no connection to the southbound database',
  silent: 'does not answer',
  stopped: 'is not running',
  mismatched: 'ignores all changes, because ovn-northd has another version',
} as const;

/** Traffic continues without ovn-controller, unless it has removed its chassis and tunnels at its exit. */
function judgeTraffic(
  { instancePorts = 0, systemId }: VswitchFacts,
  facts: FactsView,
): Pick<Fault, 'state' | 'details'> {
  const isGone = knownList(facts, ovnFacts, 'chassis')?.every(({ chassis }) => chassis !== systemId);
  if (!isGone || systemId === undefined || instancePorts === 0) return { state: 'degraded' };
  return { state: 'broken', details: ['Its chassis is gone, so its instances are cut off from other hosts.'] };
}

const ovnControllerCutOff = defineFault({
  name: 'OvnControllerCutOff',
  action: 'Check ovn-controller on NAME',
  delays: [ifItRepeats],
  explains: 'OvnChassisBehind',
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ vswitch = noVswitch }, { ageSeconds, facts, previousFindings }) => {
      const { controller = 'connected', member } = vswitch;
      const problem =
        controller === 'connected'
          ? describeBlockedRegistration(vswitch, facts)
          : { text: `ovn-controller of ${member} ${controllerProblems[controller]}` };
      if (!problem) return [];
      const southbound = currentList(facts, ovnFacts, 'databases').filter(({ db }) => db === 'southbound');
      return [
        {
          ...judgeTraffic(vswitch, facts),
          timeout: previousFindings && controller === 'silent' ? { ageSeconds } : undefined,
          thing: thingOf('controller', member),
          name: member,
          ...ofMember(member),
          possibleCauses: controller === 'disconnected' ? listServersWithoutQuorum(southbound) : [],
          ...problem,
          plural: 'ovn-controllers do not receive changes',
          cuts: 'ports',
          cutsOnly: [member],
        },
      ];
    }),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'an upgrade or a restart of the database'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

const maxComputations = amountLimit(1, 'Maximum number of full flow computations of ovn-controller per second.');

const ovnControllerRecomputing = defineFault({
  name: 'OvnControllerRecomputing',
  action: 'Compare the system-ids of all members with that of NAME',
  limit: maxComputations,
  delays: [untilItsAlert],
  metrics: ['ovn_controller_flow_computations_total'],
  // Normally, ovn-controller computes flows incrementally. A full computation takes seconds in a large network.
  check: measuredCheck({
    part: 'network',
    source: ovnFacts,
    metrics: ['ovn_controller_flow_computations_total'],
    labels: ['member', 'kind'],
    windowMinutes: 5,
    isNeeded: ([, kind]) => kind === 'full',
    find: (series, { findings, limits }) =>
      series
        .filter(({ readings }) => rateOf(readings) > limits.of(maxComputations))
        .map(({ labels: { member }, readings }) => ({
          ...describeBehind(member, 'repeatedly computes all flows'),
          labels: { member },
          value: rateOf(readings),
          possibleCauses: findings.filter(({ check }) => check === 'OvnSystemIdShared').map(({ thing }) => thing),
        })),
  }),
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['10m', 'many starting instances cause some full computations'],
    thingLabels: ['member'],
    dashboard: ['rackwatch-network', 'Restarts, recomputations and flaps'],
  },
});

export const ovnControllerFaults: readonly FaultDefinition[] = [
  ovnChassisBehind,
  ovnChassisStale,
  ovnSystemIdShared,
  ovnControllerCutOff,
  ovnControllerRecomputing,
];
