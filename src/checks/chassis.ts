import type { FactsView } from '../engine/insight.ts';
import { listAt } from '../engine/list-at.ts';
import { networkTitle } from '../model/index-of-networks.ts';
import { currentList } from '../model/known-list.ts';
import { chassisBehind } from '../model/redundancy/gateways.ts';
import { currentVswitches, uplinkOf } from '../model/uplinks.ts';
import { ovnFacts, type VswitchFacts } from '../sources/ovn/facts.ts';
import { type Check, checkTargetsOf, defineCheck } from './check.ts';
import { enumerate, type Fault, ofMember } from './finding.ts';
import { chassisLeftBehind, controllerCutOff, systemIdShared, uplinkDown, vswitchPortFailed } from './ovn-alerts.ts';
import { listServersWithoutQuorum } from './ovn-databases.ts';
import { thingId } from './things.ts';

const checkOvn = checkTargetsOf(ovnFacts, 'network');

/** Same threshold as ConnectionsNearlyFull. A full connection tracking table drops new connections. */
const MAX_CONNECTIONS_RATIO = 0.9;

/** Checks of Open vSwitch and ovn-controller on the members. */
export const chassisChecks: readonly Check[] = [
  checkOvn(
    { name: 'OvnChassisBehind', needs: ['chassis'], subject: 'the state of the chassis' },
    ({ chassis = [], newestConfigAtSeconds, stalledControllers = [] }, { nowMs }) => {
      const behind = new Set(chassisBehind(chassis, nowMs, newestConfigAtSeconds));
      return [
        ...chassis
          .filter(({ chassis: id, stale }) => behind.has(id) && !stale)
          .map(({ chassis: id, member }) => describeBehind(member, 'does not apply the newest configuration', id)),
        ...stalledControllers.map(({ member, sinceMs }) => ({
          ...describeBehind(member, 'does not bind new ports'),
          sinceMs,
        })),
      ];
    },
  ),
  checkOvn({ name: 'OvnChassisStale', alert: chassisLeftBehind }, ({ chassis = [] }) =>
    chassis
      .filter(({ stale }) => stale)
      .map(({ chassis: id, hostname = id }) => ({
        state: 'info',
        thing: thingId('chassis', id),
        name: `${id} of ${hostname}`,
        text: `the chassis ${id} is a leftover of ${hostname}`,
        plural: 'chassis are leftovers',
      })),
  ),
  defineCheck({ name: 'OvnSystemIdShared', part: 'network', alert: systemIdShared }, ({ facts }) =>
    [...hostsBySystemId(facts)]
      .filter(([, hosts]) => hosts.length > 1)
      .map(([id, hosts]) => {
        const name = enumerate(hosts);
        const text = `${name} have the same system-id ${id}, and overwrite each other's chassis`;
        return { state: 'broken', thing: thingId('controller', id), name, text };
      }),
  ),
  checkOvn({ name: 'OvnUplinkDown', alert: uplinkDown }, ({ gateways = [] }, { facts }) =>
    gateways.flatMap(({ active, network }) => (active ? findFailedUplink(facts, network, active.member) : [])),
  ),
  checkOvn(
    { name: 'OvnVswitchPortFailed', alert: vswitchPortFailed },
    ({ vswitch: { failedInterfaces, member } = noVswitch }) =>
      failedInterfaces.map(({ error, name }) => ({
        state: 'degraded',
        thing: thingId('link', member, name),
        name: `${name} of ${member}`,
        isOutOfService: true,
        text: `Open vSwitch of ${member} cannot open the port ${name}`,
        details: [error],
        ...ofMember(member),
      })),
  ),
  checkOvn(
    { name: 'OvnControllerCutOff', alert: controllerCutOff },
    ({ vswitch: { controller = 'connected', member } = noVswitch }, { facts }) => {
      if (controller === 'connected') return [];
      const southbound = currentList(facts, ovnFacts, 'databases').filter(({ db }) => db === 'southbound');
      return [
        {
          state: 'degraded',
          thing: thingId('controller', member),
          name: member,
          ...ofMember(member),
          possibleCauses: controller === 'disconnected' ? listServersWithoutQuorum(southbound) : [],
          text: `ovn-controller of ${member} ${controllerProblems[controller]}`,
          plural: 'ovn-controllers do not receive changes',
        },
      ];
    },
  ),
  checkOvn({ name: 'ConnectionsNearlyFull' }, ({ vswitch: { connectionsRatio = 0, member } = noVswitch }) => {
    if (connectionsRatio <= MAX_CONNECTIONS_RATIO) return [];
    const text = `the connection tracking table of ${member} is ${Math.round(connectionsRatio * 100)} % full`;
    return [{ state: 'degraded', thing: thingId('connections', member), name: member, text, ...ofMember(member) }];
  }),
];

const controllerProblems = {
  disconnected: 'has no connection to the southbound database',
  silent: 'does not answer',
  stopped: 'is not running',
  mismatched: 'ignores all changes, because ovn-northd has another version',
} as const;

function describeBehind(member: string, problem: string, chassis = ''): Fault {
  const name = member || chassis;
  const thing = thingId('controller', name);
  const text = `ovn-controller of ${name} ${problem}`;
  // If OvnControllerCutOff reports the same ovn-controller, that finding is the cause.
  return { state: 'degraded', thing, name, text, possibleCauses: [thing], ...ofMember(member) };
}

const noVswitch: VswitchFacts = { member: '', failedInterfaces: [], uplinks: [] };

/**
 * Hosts by system-id. A shared id is detected in two ways: from the Open vSwitch settings of the hosts, and from hosts
 * that overwrite each other's row in the southbound database.
 */
function hostsBySystemId(facts: FactsView): ReadonlyMap<string, readonly string[]> {
  const membersById = new Map<string, string[]>();
  for (const { member, systemId } of currentVswitches(facts))
    if (systemId !== undefined) listAt(membersById, systemId).push(member);
  const writersById = currentList(facts, ovnFacts, 'chassis').map(
    ({ chassis, writers = [] }) => [chassis, writers] as const,
  );
  return new Map([...writersById, ...[...membersById].filter(([, members]) => members.length > 1)]);
}

function findFailedUplink(facts: FactsView, network: string, member: string): readonly Fault[] {
  const uplink = uplinkOf(facts, network, member);
  if (!uplink || uplink.works) return [];
  const ports = uplink.ports.map(({ name }) => name);
  const reason = ports.length > 0 ? `no link at ${enumerate(ports)} of` : 'no uplink port on';
  return [
    {
      state: 'broken',
      thing: thingId('gateway', network),
      name: networkTitle(facts, network),
      member,
      text: `${networkTitle(facts, network)} has no external access: ${reason} ${member}`,
      plural: 'networks have no external access',
      // A VLAN such as `bond0.51` also fails if its parent `bond0` fails.
      dependsOn: [
        thingId('server', member),
        ...[...ports.flatMap((port) => [port, port.replace(/\.\d+$/, '')]), ...uplink.lowerDevices].map((device) =>
          thingId('link', member, device),
        ),
      ],
    },
  ];
}
