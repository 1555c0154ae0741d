import { type VerdictState, verdictStates } from '../../checks/framework/finding.ts';
import type { FactsView } from '../../engine/insight.ts';
import { knownInstances } from '../../model/instances/index-of-instances.ts';
import { membersByName } from '../../model/members/index-of-members.ts';
import { thingOf } from '../../model/things.ts';
import { countInstances, type InstanceCounts } from './states/counts.ts';
import { readServer } from './states/readings.ts';
import type { Verdict } from './verdict.ts';

export interface ServerSummary {
  readonly name: string;
  /** Status in LXD or Incus: online, offline, evacuated, … */
  readonly status: string;
  readonly answers: boolean;
  /** Why it is not working, in the words of the web UI: `daemon is down`, `powered off`, … */
  readonly reason?: string | undefined;
  /** As on the pages. */
  readonly state: VerdictState;
  readonly isMaintenance: boolean;
  /** Absent while its instances are unknown. */
  readonly instances?: InstanceCounts;
}

/** The members of the cluster, each with its state. Empty while their list is unknown. */
export function summariseServers(facts: FactsView, verdict: Verdict): readonly ServerSummary[] {
  const { states } = verdict;
  const current = states.isUnread(thingOf('instance')) ? undefined : knownInstances(facts);
  const unknown = states.findingsOf(thingOf('instance')).filter(({ state }) => state === 'unknown');
  const membersInDoubt = new Set(unknown.map(({ member }) => member));
  return [...membersByName(facts).values()].map(({ answers, name, status }) => {
    const look = states.of(thingOf('server', name));
    const reading = readServer(facts, name);
    const isMaintenance = look === 'maintenance';
    const state = verdictStates.find((candidate) => candidate === look) ?? (answers ? 'ok' : 'unknown');
    const instances = membersInDoubt.has(name) ? undefined : current?.filter(({ member }) => member === name);
    return {
      name,
      status,
      answers,
      reason: reading.look === 'ok' ? undefined : reading.word,
      state: isMaintenance ? 'degraded' : state,
      isMaintenance,
      ...(instances && { instances: countInstances(instances, states) }),
    };
  });
}
