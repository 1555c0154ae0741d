/** Maps alert names of release 0.1.0 to their current names. */
export const renamedAlerts: Readonly<Record<string, string>> = {
  CephHealthReduced: 'CephHealthWarning',
  LxdEvacuatedMemberUnreachable: 'EvacuatedMemberUnreachable',
  LxdHealedMemberStillPowered: 'HealedMemberStillPowered',
  LxdInstanceDisplaced: 'InstanceDisplaced',
  LxdInstanceDown: 'InstanceDown',
  LxdInstanceOutOfMemory: 'InstanceOutOfMemory',
  LxdMaintenanceOverrun: 'MaintenanceOverrun',
  LxdMemberBlocked: 'MemberBlocked',
  LxdMemberMemoryFull: 'MemberMemoryFull',
  LxdMemberOffline: 'MemberOffline',
  LxdMemberSilent: 'MemberSilent',
  LxdProjectQuotaNear: 'ProjectQuotaNear',
  LxdSeveralMembersInMaintenance: 'SeveralMembersInMaintenance',
  LxdSilent: 'ClusterSilent',
  LxdStoragePoolNearlyFull: 'StoragePoolNearlyFull',
  LxdWarningActive: 'ServerWarningActive',
};

/** Additional matchers, by old alert name. They restrict a broader new alert to the cases that the old one covered. */
export const extraMatchers: Readonly<Record<string, string>> = { CephHealthReduced: 'maintenance="expected"' };

/** Renamed recording rules of release 0.1.0. */
export const renamedRecordings: Readonly<Record<string, string>> = {
  'member_device:lxd_link_utilization:ratio5m': 'member_device:link_utilization:ratio5m',
};
