import { chassisChecks } from './chassis.ts';
import { type Check, type CheckInput, runChecks } from './check.ts';
import { dnsChecks } from './dns.ts';
import type { Finding } from './finding.ts';
import { hardwareChecks } from './hardware.ts';
import { instanceChecks } from './instances.ts';
import { linkChecks } from './links.ts';
import { loadBalancerChecks } from './load-balancers.ts';
import { lxdLimitChecks } from './lxd-limits.ts';
import { memberChecks } from './members.ts';
import { expectationChecks, findTargetFailures } from './monitoring.ts';
import { networkChecks } from './network.ts';
import { redundancyFindings } from './redundancy.ts';
import { routingChecks } from './routing.ts';
import { storageChecks } from './storage.ts';
import { switchChecks } from './switches.ts';
import { transceiverChecks } from './transceivers.ts';

export const checks: readonly Check[] = [
  ...memberChecks,
  ...instanceChecks,
  ...lxdLimitChecks,
  ...hardwareChecks,
  ...storageChecks,
  ...networkChecks,
  ...chassisChecks,
  ...linkChecks,
  ...switchChecks,
  ...transceiverChecks,
  ...routingChecks,
  ...dnsChecks,
  ...loadBalancerChecks,
  ...expectationChecks,
];

/** Names of all checks, except the source-specific ones for unreachable targets (`SourceProfile.unreachableAlert`). */
export const checkNames: readonly string[] = [
  ...new Set(checks.map(({ name }) => name)),
  ...['RedundancyBelowMinimum', 'RedundancyExhausted', 'TargetSilent', 'RackwatchCollectorFailing'],
];

/** Runs all checks. Redundancy comes last, because it only reports failed units that no other check has found. */
export function findFaults(input: CheckInput): readonly Finding[] {
  const findings = [...findTargetFailures(input), ...runChecks(checks, input)];
  return [...findings, ...redundancyFindings(input.rows, findings)];
}
