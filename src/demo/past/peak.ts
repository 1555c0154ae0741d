import { overlapMs, type Period } from '../../archive/calendar.ts';
import type { FactsView } from '../../engine/insight.ts';
import { MINUTE_MS } from '../../engine/units.ts';
import { hostSizes } from '../../model/members/hosts.ts';
import { type Measure, WHOLE } from '../../usage/measures.ts';
import { type DemoInstance, instances, isStandalone } from '../rack.ts';

export type Peak = (measure: Measure, id: string) => ((period: Period) => number) | undefined;

/** One instance was busy for half an hour, seven hours ago. Returns what this adds to the means of a series. */
export function simulatePeak(facts: FactsView, nowMs: number): Peak {
  // The kernel counts no disk I/O for the containers of the single server, which are on ZFS.
  const culprit = isStandalone ? 'default/homeassistant' : 'ci/registry';
  const { cpus, home, key, memoryBytes, network, project } = instances.find(
    (one) => one.key === culprit,
  ) as DemoInstance;
  const peak = { fromMs: nowMs - 450 * MINUTE_MS, toMs: nowMs - 420 * MINUTE_MS };
  const hosts = hostSizes(facts);
  const cores = 0.8 * cpus;
  const share = cores / (hosts.get(home)?.cpus ?? Number.POSITIVE_INFINITY);
  const bytes = 0.2 * memoryBytes;
  const traffic = 60e6;
  const added: Partial<Record<Measure, readonly [id: string, value: number]>> = {
    instanceCpu: [key, cores],
    serverLoad: [home, cores],
    serverCpu: [home, share],
    totalCpu: [WHOLE, share / hosts.size],
    instanceMemory: [key, bytes],
    serverMemory: [home, bytes],
    totalMemory: [WHOLE, bytes],
    instanceWrite: [key, 1.5 * traffic],
    instanceReceive: [key, traffic],
    networkReceive: [`${project}/${network}`, traffic],
    wanReceive: [WHOLE, traffic],
  };
  return (measure, id) => {
    const [ownId, value = 0] = added[measure] ?? [];
    return id === ownId ? (period) => (value * overlapMs(period, peak)) / (period.toMs - period.fromMs) : undefined;
  };
}
