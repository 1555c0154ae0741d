import { type Emit, emitKnown, gauge } from '../../../engine/metric.ts';
import { type JsonObject, textIn } from '../../../protocols/json.ts';
import { showOspfInterfaces } from '../../../protocols/vty/commands.ts';
import { countIn, isSet, readObject } from '../../../protocols/vty/json.ts';
import type { FrrCollector } from '../router/client.ts';
import { readItem } from './read-part.ts';

const labelNames = ['router', 'vrf', 'iface', 'area'] as const;

const neighbors = gauge('frr_ospf_neighbors', {
  labels: labelNames,
  help: 'Number of OSPF neighbours on the interface.',
});
const adjacencies = gauge('frr_ospf_neighbor_adjacencies', {
  labels: labelNames,
  help: 'Neighbours on the interface with which the router has a full adjacency.',
});

export const ospf: FrrCollector = {
  name: 'ospf',
  help: 'OSPF neighbours for IPv4, if ospfd runs.',
  // Sends no request if the daemon does not run, so it can succeed for an unreachable router.
  provesReachable: false,
  metrics: [neighbors, adjacencies],
  async collect({ client, signal, emit, reportItemError }) {
    const vrfs = readObject(await client.router.readJsonIfRunning(showOspfInterfaces, signal), 'the VRFs');
    const ospfAdjacentInterfaces: string[] = [];
    for (const [vrf, instance] of Object.entries(vrfs)) {
      const interfaces = await readItem(`VRF ${vrf}`, reportItemError, () => listInterfaces(instance));
      for (const [iface, value] of interfaces ?? [])
        await readItem(`VRF ${vrf}, interface ${iface}`, reportItemError, () => {
          const details = readObject(value, 'the interface');
          emitInterface(emit, { router: client.name, vrf, iface }, details);
          if (countIn(details, 'nbrAdjacentCount')) ospfAdjacentInterfaces.push(`${vrf} ${iface}`);
        });
    }
    return { ospfAdjacentInterfaces };
  },
};

function emitInterface(
  emit: Emit,
  interfaceLabels: Readonly<Record<'router' | 'vrf' | 'iface', string>>,
  details: JsonObject,
): void {
  if (isSet(details, 'timerPassiveIface')) return;
  const labels = { ...interfaceLabels, area: textIn(details, 'area') ?? '' };
  emitKnown(emit, neighbors, labels, countIn(details, 'nbrCount'));
  emitKnown(emit, adjacencies, labels, countIn(details, 'nbrAdjacentCount'));
}

/** FRR 7.5 lists the interfaces next to `vrfName` and `vrfId`; later versions nest them under `interfaces`. */
function listInterfaces(instance: unknown): [string, unknown][] {
  const { interfaces, vrfId: _id, vrfName: _name, ...inlineInterfaces } = readObject(instance, 'the instance');
  return Object.entries(interfaces === undefined ? inlineInterfaces : readObject(interfaces, 'the interfaces'));
}
