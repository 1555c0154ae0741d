import type { DatedFinding } from '../checks/framework/finding.ts';
import { affectsState, plural } from '../checks/framework/finding.ts';
import type { ClusterPart } from '../engine/cluster-part.ts';
import { isInternetFault } from '../model/probes/internet.ts';
import type { Look } from '../verdict/incidents/states/looks.ts';
import { isFine } from '../verdict/incidents/states/looks.ts';
import type { Cluster } from './context.ts';

const lookWords: Readonly<Record<Look, string>> = {
  broken: 'Broken',
  degraded: 'Degraded',
  maintenance: 'Maintenance',
  unknown: 'Unknown',
  accepted: 'Accepted',
  info: 'Information',
  ok: 'OK',
  off: 'Off',
};

export const wordOf = (look: Look): string => lookWords[look];

const partNames: Readonly<Record<ClusterPart, string>> = {
  members: 'servers',
  hardware: 'hardware',
  storage: 'storage',
  network: 'network',
  routing: 'routing',
  instances: 'instances',
  services: 'services',
  watching: 'monitoring',
};

export const partName = ({ onlyServer }: Cluster, part: ClusterPart): string =>
  onlyServer && part === 'members' ? 'server' : partNames[part];

/** `2 faults` or `1 accepted fault`. Undefined without any. */
export function countFaults(findings: readonly DatedFinding[]): string | undefined {
  const faults = findings.filter(({ state }) => state !== 'info');
  const active = faults.filter(affectsState).length;
  if (faults.length === 0) return undefined;
  return active > 0 ? plural(active, 'fault') : plural(faults.length, 'accepted fault');
}

export const statusOfLook = (look: Look, healthy: string) => ({
  look,
  word: isFine(look) ? healthy : wordOf(look).toLowerCase(),
});

export const isOfProbes = ({ check, part, subject: { keys, kind } }: DatedFinding): boolean =>
  kind === 'probe' ||
  isInternetFault({ check }) ||
  (keys[0] === 'probes' && kind === (part === 'watching' ? 'collector' : 'target'));
