type Row = readonly [difference: RegExp, scenarios: readonly string[], reason: string];

/** All differences between the alerts of 0.6.0 and today's, with all their labels. A row that is not needed fails too. */
export const intendedDifferences: readonly Row[] = [
  [
    /^gone (Mesh)?BondLegLost\{/,
    ['switch-lost', 'mesh-lost', 'rolling-reboot', 'member-dies', 'evacuated-member-dies', 'healed-alive'],
    'A bond without any leg is down. LinkDown and MeshLinkDown report that, and muted this alert.',
  ],
  [
    /^gone HaproxyServerDown\{/,
    ['web-lost'],
    'Its text says that other servers take over. HaproxyNoServers reports that none does, and muted it.',
  ],
  [
    /^gone BmcSystemUnhealthy\{/,
    ['module-fails'],
    'It was a second message about the part that BmcPartUnhealthy names.',
  ],
  [
    /^gone OvnDatabaseServerDown\{/,
    ['all-dark'],
    'Its text says that the other servers continue. OvnSilent reports that none answers, and muted it.',
  ],
  [
    /^new (CephQuorumLost|DnsServiceDown|OvnDatabaseNoQuorum)\{/,
    ['all-dark'],
    'Like the other effects of a blackout, they fire with the label `explained`. The rules left them out because they were faster than their inhibition.',
  ],
  [
    /^(gone|new) MeshLinkDown\{/,
    ['rolling-reboot'],
    'The label `absent`: this test first reads the link when the facts about its other end have expired.',
  ],
];
