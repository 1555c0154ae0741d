import { completeFacts, type FactsView, type TargetFacts } from '../../engine/insight.ts';
import { type LxdFacts, lxdFacts, type UsageFacts } from '../../sources/lxd/facts.ts';
import { currentNodeFacts, hasNodeExporter, hostSizes } from '../members/hosts.ts';
import { oncePerView } from '../once-per-view.ts';
import { allInstances, instanceName, instancesByName } from './index-of-instances.ts';

/* The usage of instances and servers, for the web UI and the metrics. */

export interface InstanceUsage {
  readonly member: string;
  readonly usage: UsageFacts;
}

/** The usage of each running instance on a member that answers, by `PROJECT/NAME`. */
export const instanceUsages = oncePerView((facts): ReadonlyMap<string, InstanceUsage> => {
  const isListComplete = allInstances(facts) !== undefined;
  const usages = new Map<string, InstanceUsage>();
  for (const reported of facts.of(lxdFacts).flatMap(listReported)) {
    const id = instanceName(reported.usage);
    const listed = instancesByName(facts).get(id);
    // A guest can forge samples of any name, and `max_series` does not apply to derived metrics.
    if (isListComplete && !listed) continue;
    // Around a move, the metrics of both members can have the instance.
    if (!usages.has(id) || listed?.member === reported.member) usages.set(id, reported);
  }
  return usages;
});

function listReported({ facts, oldLists, target: member, up }: TargetFacts<LxdFacts>): readonly InstanceUsage[] {
  const usages = (up && facts.instanceUsage) || [];
  const isOld = oldLists?.includes('instanceUsage');
  return usages.map((usage) => ({ member, usage: isOld ? withoutCounters(usage) : usage }));
}

/** A counter that is repeated after a failed read would seem to stand still, and then to jump. */
const withoutCounters = ({ memoryBytes, name, project }: UsageFacts): UsageFacts => ({ project, name, memoryBytes });

export interface ServerCpuTime {
  /** Only node_exporter reports the whole host. Without it, the CPU time of the server's instances is used instead. */
  readonly scope: 'host' | 'instances';
  /** Starts at 0, and never jumps. */
  readonly busySeconds: number;
  readonly cpus: number;
}

/** Undefined unless the last read reported the CPU time. */
export function serverCpuTime(facts: FactsView, member: string): ServerCpuTime | undefined {
  if (hasNodeExporter(facts, member)) {
    const { hostCpu } = currentNodeFacts(facts, member);
    const busySeconds = hostCpu?.steadyBusySeconds;
    return hostCpu && busySeconds !== undefined ? { scope: 'host', busySeconds, cpus: hostCpu.cpus } : undefined;
  }
  const server = facts.of(lxdFacts).find(({ target }) => target === member);
  const busySeconds = server && completeFacts(server).instancesCpuSeconds;
  const cpus = hostSizes(facts).get(member)?.cpus;
  return cpus && busySeconds !== undefined ? { scope: 'instances', busySeconds, cpus } : undefined;
}
