import type { FactsView } from '../../engine/insight.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { currentList } from '../../model/known-list.ts';
import {
  type Conflict,
  listConflicts,
  listPorts,
  listUplinkConflicts,
  type Port,
} from '../../model/network/segments.ts';
import { partOf, thingOf } from '../../model/things.ts';
import { lxdFacts, type NetworkFacts } from '../../sources/lxd/facts.ts';
import type { CheckContext } from '../framework/check.ts';
import { bothFrom, ifTwoSidesRepeat } from '../framework/conflicts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { ifItLasts } from '../framework/delay-rules.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { STATE_DELAY_SECONDS } from './addresses.ts';
import { networkIds, type PortFault, portThing, withSegmentFaults } from './port-faults.ts';

const instanceAddressDuplicate = defineFault({
  name: 'InstanceAddressDuplicate',
  allowsExceptions: true,
  action: 'Give NAME an address of its own',
  stableText: 'the address of NAME is in use twice',
  inputs: ['guest-agent'],
  collectors: ['instances'],
  delays: [ifItLasts(STATE_DELAY_SECONDS), ifTwoSidesRepeat(() => bothFrom(lxdFacts, 'instances'))],
  check: {
    part: 'instances',
    find: ({ facts }) => [...listConflicts(facts).flatMap(describeConflict), ...findSharedUplinkAddresses(facts)],
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['7m', 'the addresses of an instance are read every five minutes'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

/** Each holder has lost its service. The one that was started last counts as the cause. */
function describeConflict({ address, holders }: Conflict): readonly Fault[] {
  const newestFirst = holders.toSorted((a, b) => (b.instance.lastUsedAt ?? 0) - (a.instance.lastUsedAt ?? 0));
  const thingOfHolder = (port: Port) => partOf(portThing(port), 'address');
  const firstNames = newestFirst.slice(0, 3).map(({ instance }) => instanceName(instance));
  return newestFirst.map((port) => {
    const name = instanceName(port.instance);
    const others = enumerate(firstNames.filter((other) => other !== name)) || 'its gateway';
    return {
      state: 'broken',
      thing: thingOfHolder(port),
      name,
      member: port.instance.member,
      text: `${name} has the same address as ${others} (${address})`,
      brief:
        holders.length > 1
          ? `${enumerate(firstNames)} have the same address`
          : `${name} has the address of its gateway`,
      hint: `It has the same address as ${others}`,
      mayStopService: true,
      possibleCauses: newestFirst.slice(0, 1).map((newest) => thingOfHolder(newest).id),
    };
  });
}

/** Only the network that answers ARP first gets its traffic, and we do not know which. The first network counts as the cause. */
function findSharedUplinkAddresses(facts: FactsView): readonly Fault[] {
  const titleOf = ({ name, project }: NetworkFacts) => `${project}/${name}`;
  const thingOfNetwork = ({ name, project }: NetworkFacts) => thingOf('network', project, name, 'uplink', 'address');
  const holders = listUplinkConflicts(facts).flatMap((one) => one.networks.map((network) => ({ ...one, network })));
  // One finding for both address families.
  return [...Map.groupBy(holders, ({ network }) => network)].map(([network, conflicts]) => {
    const all = [...new Set(conflicts.flatMap(({ networks }) => networks))];
    const others = enumerate(all.filter((other) => other !== network).map(titleOf));
    const addresses = enumerate(conflicts.map(({ address }) => address));
    return {
      state: 'broken',
      part: 'network',
      thing: thingOfNetwork(network),
      name: titleOf(network),
      text: `the network ${titleOf(network)} has the same uplink address as ${others} (${addresses})`,
      brief: `the networks ${enumerate(all.map(titleOf))} have the same uplink address`,
      hint: `It has the same uplink address as ${others}`,
      isCertain: true,
      mayStopService: true,
      possibleCauses: all.slice(0, 1).map((first) => thingOfNetwork(first).id),
    };
  });
}

/** The list of instances and the ports of a bridge can each be a minute old. */
const BRIDGE_DELAY_SECONDS = 90;

const instanceOutsideBridge = defineFault({
  name: 'InstanceOutsideBridge',
  allowsExceptions: true,
  action: 'Reconnect NAME',
  collectors: ['local-networks'],
  delays: [ifItLasts(BRIDGE_DELAY_SECONDS)],
  check: { part: 'instances', find: findDetachedPorts },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['3m', 'the ports of a bridge are read once a minute'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

function findDetachedPorts(context: CheckContext): readonly Fault[] {
  const bridges = currentList(context.facts, lxdFacts, 'bridges');
  const detached = new Set(
    bridges.flatMap(({ member, missingPorts, name }) => missingPorts.map((port) => `${member} ${name} ${port}`)),
  );
  if (detached.size === 0) return [];
  const ports = listPorts(context.facts).filter(({ instance, nic }) =>
    detached.has(`${instance.member} ${nic.network} ${nic.hostName}`),
  );
  const found = ports.map((port): PortFault => {
    const { instance, nic } = port;
    const fault: Fault = {
      state: 'broken',
      thing: portThing(port),
      name: `${instanceName(instance)} ${nic.device}`,
      title: `${nic.device} of ${instanceName(instance)}`,
      member: instance.member,
      text: `${nic.device} of ${instanceName(instance)} is cut off from its bridge ${nic.network}`,
      plural: 'interfaces of instances are cut off',
      details: [`${nic.hostName} is not a port of ${nic.network}.`],
      dependsOn: networkIds(port),
      mayStopService: true,
    };
    return { port, fault };
  });
  return withSegmentFaults(found, context, {
    part: 'ports',
    waitOf: () => ({ afterMs: 1000 * BRIDGE_DELAY_SECONDS }),
    describe: (name) => `the bridge ${name} has lost ports`,
    action: 'Restart the instances that are cut off, or add their interfaces to the bridge again',
  });
}

export const interfaceFaults: readonly FaultDefinition[] = [instanceAddressDuplicate, instanceOutsideBridge];
