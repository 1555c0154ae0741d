import type { FaultTable, RecordedFault } from '../recorded-fault.ts';

const fault = (folder: string, scenario: string, state: string, alerts: readonly string[]): RecordedFault => ({
  alerts,
  scenario,
  good: `${folder}/healthy.json`,
  bad: `${folder}/${state}.json`,
});

export const memberFaults = [
  ...['lxd-5.0.2/faults', 'incus-6.0.4/faults'].flatMap((folder) => [
    fault(folder, 'member-dies', 'offline', ['MemberOffline']),
    fault(folder, 'two-in-maintenance', 'evacuated', ['SeveralMembersInMaintenance']),
    fault(folder, 'local-pool-full', 'pool-full', ['StoragePoolFull']),
    fault(folder, 'local-pool-fails', 'not-started', ['StoragePoolUnavailable']),
    fault(folder, 'network-fails', 'not-started', ['NetworkUnavailable']),
  ]),
  fault('incus-6.0.4/faults', 'evacuated-member-dies', 'evacuated-dead', ['EvacuatedMemberUnreachable']),
  // LXD 5.0 has no healing.
  fault('incus-6.0.4/faults', 'healed-alive', 'healed', ['MemberHealedAway', 'HealedMemberStillPowered']),
];

export const linkFaults = [
  fault('incus-7.0.2/hosts', 'switch-leg-lost', 'one-leg-pulled', ['BondLegLost']),
  fault('incus-7.0.2/hosts', 'link-lost', 'one-leg-pulled', ['MeshBondLegLost']),
  fault('incus-7.0.2/hosts', 'switch-lost', 'switch-bond-pulled', ['LinkDown', 'OvnUplinkDown']),
  fault('incus-7.0.2/hosts', 'mesh-lost', 'mesh-bond-pulled', ['MeshLinkDown']),
];

export const lxdFaults: FaultTable = {
  recorded: [...memberFaults, ...linkFaults],
  unrecorded: { CertificateExpiresSoon: 'rests on the date in a certificate, not on a state of the server' },
};
