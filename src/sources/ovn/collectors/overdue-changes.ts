import { toWall } from '../../../engine/clock.ts';
import type { Memory } from '../../../engine/memory.ts';
import { gauge } from '../../../engine/metric.ts';
import type { CollectInput } from '../../../engine/source.ts';
import type { OvnClient } from '../client.ts';
import type { OvnFacts } from '../facts.ts';
import type { Northbound } from '../northbound.ts';
import { listPortRequests, PortClaims, type PortRequest } from '../port-claims.ts';
import type { Southbound } from '../southbound.ts';
import { StallTimer } from '../stall-timer.ts';
import { listWaitingChanges } from '../waiting-changes.ts';
import { createRevisionCache } from './revision-cache.ts';

const overdueChanges = gauge('ovn_northd_overdue_changes', {
  help: 'Changes of switches, ports and load balancers that ovn-northd has not processed for over a minute.',
});
const overduePorts = gauge('ovn_controller_overdue_ports', {
  help: 'New ports of Incus that the ovn-controller of the member has not bound for over a minute.',
  labels: ['member'],
});

export const overdueMetrics = [overdueChanges, overduePorts];

const WAITING_CHANGE = 'waiting_change';
const WAITING_PORT = 'waiting_port';

export interface Databases {
  readonly northbound: Northbound;
  readonly southbound: Southbound;
  readonly members: ReadonlyMap<string, string>;
}

type StallFacts = Partial<Pick<OvnFacts, 'northdStalledSinceMs' | 'hasChangesOfUnknownAge' | 'stalledControllers'>>;

/** Follows changes through OVN by their results, which works without sequence numbers. */
export function collectOverdueChanges(
  client: OvnClient,
  databases: Databases,
  { clock, emit, memory }: Pick<CollectInput<unknown>, 'clock' | 'emit' | 'memory'>,
): StallFacts {
  const nowMs = clock.monotonic();
  const { changes, requests } = readWork(client, databases);
  const history = histories.get(client) ?? createHistory(client, nowMs, memory);
  histories.set(client, history);
  const { overdue, sinceMs } = history.northd.update(changes, client.northdWrites !== history.northdWrites, nowMs);
  history.northdWrites = client.northdWrites;
  emit(overdueChanges, {}, overdue);
  const controllers = history.claims.update(requests, nowMs);
  memory.set(WAITING_CHANGE, history.northd.toStored(nowMs));
  memory.set(WAITING_PORT, history.claims.toStored(nowMs));
  for (const { member, overdue: count } of controllers) emit(overduePorts, { member }, count);
  return {
    ...(sinceMs !== undefined && { northdStalledSinceMs: toWall(clock, sinceMs) }),
    ...(sinceMs === history.firstReadMs && { hasChangesOfUnknownAge: true }),
    stalledControllers: controllers.flatMap((controller) =>
      controller.overdue > 0
        ? [{ member: controller.member, sinceMs: toWall(clock, controller.sinceMs ?? nowMs) }]
        : [],
    ),
  };
}

const createHistory = ({ northdWrites }: OvnClient, firstReadMs: number, memory: Memory) => ({
  firstReadMs,
  northdWrites,
  northd: new StallTimer(memory.get(WAITING_CHANGE)),
  claims: new PortClaims(memory.get(WAITING_PORT)),
});

const histories = new WeakMap<OvnClient, ReturnType<typeof createHistory>>();

const readCached = createRevisionCache<{ changes: readonly string[]; requests: readonly PortRequest[] }>();

function readWork(client: OvnClient, { members, northbound, southbound }: Databases) {
  const tables = [
    ...(['Logical_Switch', 'Logical_Switch_Port', 'Logical_Router', 'Load_Balancer'] as const).map((name) =>
      northbound.table(name),
    ),
    ...(['Datapath_Binding', 'Port_Binding', 'Load_Balancer', 'Chassis'] as const).map((name) =>
      southbound.table(name),
    ),
  ];
  return readCached(client, [...tables, { revision: members }], () => ({
    changes: listWaitingChanges(northbound, southbound),
    requests: listPortRequests(northbound, southbound, members),
  }));
}
