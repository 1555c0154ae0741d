import type { FaultTable, RecordedFault } from '../recorded-fault.ts';

const fault = (scenario: string, good: string, bad: string, ...alerts: string[]): RecordedFault => ({
  alerts,
  scenario,
  good: `ovn-25.03/${good}.json`,
  bad: `ovn-25.03/${bad}.json`,
});

export const incusFaults = [
  fault('northd-stuck', 'incus-healthy', 'incus-northd-hangs', 'OvnNorthdStuck'),
  fault('controller-stuck', 'incus-healthy', 'incus-controller-hangs', 'OvnChassisBehind', 'OvnPortDown'),
  fault('gateway-lost', 'incus-healthy', 'incus-gateway-unbound', 'OvnGatewayUnbound'),
  fault('balanced-lost', 'incus-healthy', 'incus-backends-stopped', 'OvnLoadBalancerDown'),
];

export const lxdFaults = [
  fault('northd-stuck', 'lxd-healthy', 'lxd-northd-hangs', 'OvnNorthdStuck'),
  fault('controller-stuck', 'lxd-healthy', 'lxd-controller-hangs', 'OvnChassisBehind'),
];

export const raftFaults = [
  fault('raft-lost', 'raft-healthy', 'raft-no-quorum', 'OvnDatabaseNoQuorum', 'OvnDatabaseNoLeader'),
  fault('database-split', 'raft-healthy', 'raft-split', 'OvnDatabaseSplit'),
  fault('database-rejoined', 'raft-healthy', 'raft-rejoined', 'OvnDatabaseMemberDead'),
];

export const ovnFaults: FaultTable = {
  recorded: [...incusFaults, ...lxdFaults, ...raftFaults],
};
