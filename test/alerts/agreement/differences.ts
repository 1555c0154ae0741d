type Row = readonly [difference: RegExp, example: string, reason: string];

/**
 * The intended differences between alerts and findings, in the words of comparison.ts. `example` is a scenario with the
 * difference. Its test fails when the row is no longer needed.
 */
export const intendedDifferences: readonly Row[] = [
  [
    /^only alert OvnNorthdCrashing\{/,
    'northd-crashes',
    'The check counts one restart per read. This test reads twice, and computes the scrapes in between.',
  ],
  [
    /^only alert NsdZoneNotRefreshed\{/,
    'zone-old',
    'Every refresh passes through this state. Only its duration is a fault, which one read does not show.',
  ],
  [
    /^only finding \w+ collector\.\S+ \(unknown/,
    'raft-lost',
    'A check without its facts makes its part unknown. RackwatchCollectorFailing notifies.',
  ],
  [
    /^only finding BgpSessionDown \S+ \(unknown, caused by MemberInMaintenance\)/,
    'two-in-maintenance',
    'The router that reported the fault has stopped. After `stale_after`, the finding is unknown, and its alert ends.',
  ],
  [
    /^only finding InstanceDown \S+ \(\w+, caused by (BmcPoweredOff|EvacuatedMemberUnreachable|HealedMemberStillPowered)\)/,
    'member-dies',
    'The page lists the instances of a member that does not answer. Only the alert of the member notifies.',
  ],
  [
    /^only finding (CephQuorumLost|DnsServiceDown) \S+ \(broken, caused by ClusterSilent\)/,
    'all-dark',
    'The page lists the effects of a total outage. Only AllSourcesSilent notifies.',
  ],
  [
    /^only finding TargetSilent target\.(lxd|ceph|ovn|frr|bmc)\.(?!instances )/,
    'bmc-silent',
    'This finding degrades the part `watching`. These sources have alerts of their own, such as BmcSilent.',
  ],
  [
    /^only finding RedundancyBelowMinimum redundancy\.(ceph_mon|ovn_nb|bgp_transit) /,
    'quorum-lost',
    'CephQuorumLost, OvnDatabaseNoQuorum and BgpTransitLost notify instead, and describe the effect.',
  ],
  [
    /^only finding RedundancyExhausted redundancy\.bond_leg\b.* caused by /,
    'mesh-lost',
    'Bonds have alerts that name the link or the port, such as MeshLinkDown.',
  ],
];
