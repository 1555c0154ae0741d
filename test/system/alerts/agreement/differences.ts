/** An alert without a finding, or a finding without an alert, that is intended. */
export interface IntendedDifference {
  readonly only: 'alert' | 'finding';
  /** Name of the alert or check. */
  readonly name: string;
  /** A scenario with this difference. Its test fails when the row is no longer needed. */
  readonly example: string;
  readonly reason: string;
}

const UNRESOLVED = 'not intended: the check or the rule must be corrected';

const rows: readonly (readonly [IntendedDifference['only'], name: string, example: string, reason: string])[] = [
  ['alert', 'BmcPartUnhealthy', 'module-fails', UNRESOLVED],
  ['alert', 'BmcSystemUnhealthy', 'module-fails', UNRESOLVED],
  ['alert', 'BondLegLost', 'switch-lost', UNRESOLVED],
  ['alert', 'CephPaused', 'clients-paused', UNRESOLVED],
  ['alert', 'HaproxyServerDown', 'web-lost', UNRESOLVED],
  ['alert', 'MemberHealedAway', 'healed-alive', UNRESOLVED],
  ['alert', 'MemberInMaintenance', 'rolling-reboot', UNRESOLVED],
  ['alert', 'MemberOffline', 'member-dies', UNRESOLVED],
  ['alert', 'MemberSilent', 'all-dark', UNRESOLVED],
  ['alert', 'MeshBondLegLost', 'mesh-lost', UNRESOLVED],
  ['alert', 'OvnDatabaseServerDown', 'all-dark', UNRESOLVED],
  ['alert', 'RedundancyExhausted', 'web-server-dies', UNRESOLVED],
  ['finding', 'BmcMemoryErrors', 'module-fails', UNRESOLVED],
  ['finding', 'InstanceDown', 'member-dies', UNRESOLVED],
  ['finding', 'OvnChassisBehind', 'rolling-reboot', UNRESOLVED],
  ['finding', 'OvnLoadBalancerDown', 'raft-lost', UNRESOLVED],
  ['finding', 'OvnPortDown', 'raft-lost', UNRESOLVED],
  ['finding', 'OvnSilent', 'member-dies', UNRESOLVED],
  ['finding', 'RedundancyBelowMinimum', 'quorum-lost', UNRESOLVED],
  ['finding', 'RedundancyExhausted', 'mesh-lost', UNRESOLVED],
  ['finding', 'TargetSilent', 'bmc-silent', UNRESOLVED],
];

export const intendedDifferences: readonly IntendedDifference[] = rows.map(([only, name, example, reason]) => ({
  only,
  name,
  example,
  reason,
}));
