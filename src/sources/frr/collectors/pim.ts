import { type Emit, emitKnown, gauge } from '../../../engine/metric.ts';
import { textIn } from '../../../protocols/json.ts';
import { showPimNeighbors } from '../../../protocols/vty/commands.ts';
import { readObject } from '../../../protocols/vty/json.ts';
import type { FrrCollector } from '../router/client.ts';
import { frrExporterGauge } from './labels.ts';
import { readItem } from './read-part.ts';

const neighborCount = frrExporterGauge('frr_pim_neighbor_count_total', ['router', 'vrf'], 'PIM neighbors.');
const uptime = gauge('frr_pim_neighbor_uptime_seconds', {
  labels: ['router', 'vrf', 'iface', 'neighbor'],
  help: 'Time since the PIM neighbor was detected.',
});

export const pim: FrrCollector = {
  name: 'pim',
  help: 'PIM neighbors for IPv4, if pimd runs.',
  // Sends no request if the daemon does not run, so it can succeed for an unreachable router.
  provesReachable: false,
  metrics: [neighborCount, uptime],
  async collect({ client, signal, emit, reportItemError }) {
    const vrfs = readObject(await client.router.readJsonIfRunning(showPimNeighbors, signal), 'the VRFs');
    for (const [vrf, interfaces] of Object.entries(vrfs))
      await readItem(`VRF ${vrf}`, reportItemError, () =>
        emitNeighbors(emit, { router: client.name, vrf }, interfaces),
      );
    return undefined;
  },
};

function emitNeighbors(emit: Emit, labels: Readonly<Record<'router' | 'vrf', string>>, interfaces: unknown): void {
  const neighbors = Object.entries(readObject(interfaces, 'the interfaces')).flatMap(([iface, entries]) =>
    Object.entries(readObject(entries, iface)).map(([neighbor, details]) => ({ iface, neighbor, details })),
  );
  emit(neighborCount, labels, neighbors.length);
  for (const { iface, neighbor, details } of neighbors)
    emitKnown(emit, uptime, { ...labels, iface, neighbor }, toSeconds(textIn(details, 'upTime')));
}

/** Parses `01:02:03`. The hours can exceed 24. */
function toSeconds(text = ''): number | undefined {
  const [, hours, minutes, seconds] = /^(\d+):(\d\d):(\d\d)$/.exec(text) ?? [];
  return hours === undefined ? undefined : Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds);
}
