import { isRunning } from '../../model/cluster-view.ts';
import { instanceName, instancesByUuid } from '../../model/instances/index-of-instances.ts';
import { currentList } from '../../model/known-list.ts';
import { isMisplaced } from '../../model/members/joins/port-locations.ts';
import { networkNames, networkProjectLookup } from '../../model/network/index-of-networks.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { missingThing } from '../../model/things-of-facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { type OvnFacts, ovnFacts, type PortFacts } from '../../sources/ovn/facts.ts';
import { type CheckInput, forEachTarget } from '../framework/check.ts';
import { ifTwoSidesRepeat } from '../framework/conflicts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { afterAChange, ifItLasts } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { dependenciesOf } from '../services/programs.ts';

const ovnPortMisplaced = defineFault({
  name: 'OvnPortMisplaced',
  action: 'Delete the obsolete interface for NAME',
  delays: [
    afterAChange,
    ifTwoSidesRepeat(() => [
      [ovnFacts, 'ovn'],
      [lxdFacts, 'instances'],
    ]),
  ],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ ports = [] }, input) =>
      describePorts(
        ports.filter((port) => isMisplaced(input.facts, port)),
        input,
        {
          status: 'bound to another member than its instance',
          pluralText: 'ports are bound to another member than their instance',
        },
      ),
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a live migration temporarily binds the port on both members'],
    thingLabels: ['project', 'name', 'device'],
    otherLabels: ['network', 'member'],
    dashboard: ['rackwatch-instance', 'Ports'],
  },
});

/** Only ports of running instances are expected to work. */
function describePorts(
  ports: readonly PortFacts[],
  { facts, missing }: CheckInput,
  wording: { readonly status: string; readonly pluralText: string },
): readonly Fault[] {
  return ports.flatMap(({ device, instanceUuid, location, member: boundMember, network, state }) => {
    const instance = instancesByUuid(facts).get(instanceUuid);
    if (!instance || !isRunning(instance) || location === undefined || state === 'disabled') return [];
    const name = `${device} of ${instanceName(instance)}`;
    const { member } = instance;
    return [
      {
        state: 'broken',
        thing: thingOf('nic', instance.project, instance.name, device),
        labels: {
          project: instance.project,
          name: instance.name,
          device,
          network: networkNames(facts).get(network)?.lxdNetwork ?? network,
          member: boundMember ?? member,
        },
        name,
        member,
        plural: wording.pluralText,
        text: `the port ${name} is ${wording.status}`,
        dependsOn: dependenciesOf(instance),
        // Without a working ovn-controller, the ports of the member are not bound.
        possibleCauses: [
          thingId('controller', member),
          ...missing
            .filter((thing) => thing.kind === 'chassis' && thing.member === member)
            .map((one) => missingThing(one).id),
        ],
      },
    ];
  });
}

/**
 * Only ovn-controller releases a binding. If it hangs while an instance restarts, the binding of the old interface
 * stays up, and the new interface gets no flows.
 */
function listStaleBindings({ vswitch }: Partial<OvnFacts>, { facts }: CheckInput): readonly PortFacts[] {
  if (!vswitch?.uninstalledPorts?.length) return [];
  const keyOf = (port: Pick<PortFacts, 'device' | 'instanceUuid' | 'network'>) =>
    `${port.network} ${port.instanceUuid} ${port.device}`;
  const uninstalled = new Set(vswitch.uninstalledPorts.map(keyOf));
  return currentList(facts, ovnFacts, 'ports').filter(
    (port) => port.state === 'up' && port.chassis === vswitch.systemId && uninstalled.has(keyOf(port)),
  );
}

const ovnPortDown = defineFault({
  name: 'OvnPortDown',
  action: 'Check ovn-controller, then restart the instance',
  delays: [afterAChange],
  check: {
    part: 'network',
    needs: { source: ovnFacts, collectors: ['ports'], subject: 'the state of the ports' },
    find: forEachTarget(ovnFacts, (ovn, input) => {
      const { ports = [] } = ovn;
      const unbound = ports.filter(({ chassis }) => chassis === undefined);
      const down = ports.filter(({ chassis, state }) => chassis !== undefined && state === 'down');
      return [
        ...describePorts(unbound, input, {
          status: 'bound to no chassis',
          pluralText: 'ports are bound to no chassis',
        }),
        ...describePorts(down, input, { status: 'down', pluralText: 'ports are down' }),
        ...describePorts(listStaleBindings(ovn, input), input, {
          status: 'not installed by ovn-controller',
          pluralText: 'ports are not installed by ovn-controller',
        }),
      ];
    }),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a port is up within seconds after an instance has started or moved'],
    labels: mutedWithMember,
    thingLabels: ['project', 'name', 'device'],
    otherLabels: ['network', 'member'],
    dashboard: ['rackwatch-instance', 'Ports'],
  },
});

/** Interfaces of running instances on networks that this OVN has, for which it has no port. */
function findMissingPorts({ ports }: Partial<OvnFacts>, { facts }: CheckInput): readonly Fault[] {
  if (!ports) return [];
  const known = new Set(ports.map(({ device, instanceUuid }) => `${instanceUuid} ${device}`));
  const networks = new Set(
    [...networkNames(facts).values()].map(({ lxdNetwork, project }) => `${project}/${lxdNetwork}`),
  );
  return currentList(facts, lxdFacts, 'instances')
    .filter((instance) => isRunning(instance) && instance.uuid)
    .flatMap((instance) =>
      instance.nics
        .filter(
          ({ device, network }) =>
            !known.has(`${instance.uuid} ${device}`) &&
            networks.has(`${networkProjectLookup(facts)(instance.project, network)}/${network}`),
        )
        .map(({ device }) => ({
          state: 'broken',
          thing: thingOf('nic', instance.project, instance.name, device),
          name: `${device} of ${instanceName(instance)}`,
          member: instance.member,
          text: `${instanceName(instance)} runs, but OVN has no port for its ${device}`,
          plural: 'interfaces of running instances have no port in OVN',
          dependsOn: dependenciesOf(instance),
          possibleCauses: [thingId('northd', 'active')],
        })),
    );
}

const ovnPortMissing = defineFault({
  name: 'OvnPortMissing',
  action: 'Check ovn-northd, then restart the instance',
  // The list of instances may be a minute older than the ports.
  delays: [ifItLasts(120)],
  check: { part: 'network', find: forEachTarget(ovnFacts, findMissingPorts) },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'a port exists within seconds after an instance has started'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

export const ovnPortFaults: readonly FaultDefinition[] = [ovnPortMisplaced, ovnPortDown, ovnPortMissing];
