import { stateOf, type VerdictState, worst } from '../checks/finding.ts';
import type { FactsView } from '../engine/insight.ts';
import { isRunning } from '../model/cluster-view.ts';
import { knownInstances } from '../model/index-of-instances.ts';
import { membersByName } from '../model/index-of-members.ts';
import { findingsOf, type Verdict } from './verdict.ts';

export interface ServerSummary {
  readonly name: string;
  /** Status in LXD or Incus: online, offline, evacuated, … */
  readonly status: string;
  readonly answers: boolean;
  /** The worst state of the findings on this server. */
  readonly state: VerdictState;
  readonly isMaintenance: boolean;
  /** Absent while the instances are unknown. */
  readonly instances?: { readonly running: number; readonly total: number };
}

/** The members of the cluster, each with its state. Empty while their list is unknown. */
export function summariseServers(facts: FactsView, verdict: Verdict): readonly ServerSummary[] {
  return [...membersByName(facts).values()].map(({ answers, name, status }) => {
    const findings = findingsOf(verdict).filter(({ member }) => member === name);
    const state = stateOf(findings);
    const isMaintenance = state === 'degraded' && stateOf(findings.filter((one) => !one.isMaintenance)) === 'ok';
    const instances = knownInstances(facts)?.filter(({ member }) => member === name);
    return {
      name,
      status,
      answers,
      state: answers || isMaintenance ? state : worst([state, 'unknown']),
      isMaintenance,
      ...(instances && { instances: { running: instances.filter(isRunning).length, total: instances.length } }),
    };
  });
}
