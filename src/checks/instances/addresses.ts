import { isRunning, viewCluster } from '../../model/cluster-view.ts';
import { instanceName } from '../../model/index-of-instances.ts';
import { networkProjectLookup } from '../../model/index-of-networks.ts';
import { ADDRESS, addressSlots } from '../../model/inventories/connectivity-things.ts';
import { partOf, thingId, thingOf } from '../../model/things.ts';
import type { CheckInput } from '../check.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../definition.ts';
import type { Fault } from '../finding.ts';
import { fromFindings } from '../recordings.ts';
import { ifItLasts } from '../settling.ts';
import { template } from '../template.ts';
import { familyTitle } from '../units.ts';

/** A state that was read before DHCP had answered is cached for five minutes. */
export const ADDRESS_DELAY_SECONDS = 360;

const instanceAddressLost = defineFault({
  name: 'InstanceAddressLost',
  action: 'Check DHCP for NAME',
  inputs: ['guest-agent'],
  settles: [ifItLasts(ADDRESS_DELAY_SECONDS)],
  check: { part: 'instances', find: findLostAddresses },
  alert: {
    file: 'lxd',
    component: 'instances',
    severity: 'warning',
    expr: fromFindings,
    for: ['7m', 'the addresses of an instance are read every five minutes'],
    labels: mutedWithMember,
    summary: 'A running instance has lost its address: {{ $labels.name }}',
    description: template`
      The instance had such an address before, and is not reachable by it now. If other instances of the network are
      affected after their next start, its DHCP server does not run. Otherwise check the network service in the instance.
    `,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

function findLostAddresses({ facts, missing }: CheckInput): readonly Fault[] {
  const lost = new Set(missing.flatMap(({ kind, name }) => (kind === ADDRESS ? name : [])));
  if (lost.size === 0) return [];
  return (viewCluster(facts).instances ?? []).filter(isRunning).flatMap((instance) =>
    addressSlots(instance)
      .filter(({ name }) => lost.has(name))
      .map(({ family, name, nic: { device, network = '' } }): Fault => {
        const { member, project } = instance;
        const port = thingOf('nic', project, instance.name, device);
        return {
          state: 'broken',
          thing: partOf(port, family),
          name,
          member,
          text: `${instanceName(instance)} has lost its ${familyTitle(family)} address on ${device}`,
          plural: 'addresses of running instances are gone',
          possibleCauses: [port.id, thingId('network', networkProjectLookup(facts)(project), network)],
        };
      }),
  );
}

export const addressFaults: readonly FaultDefinition[] = [instanceAddressLost];
