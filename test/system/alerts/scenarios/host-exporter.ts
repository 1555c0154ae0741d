import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { faults } from '../../../../src/checks/index.ts';
import { proofs } from '../../../alerts/triggers.ts';

export interface HostExporter {
  readonly port: number;
  /** Makes the disk full, the clock unsynchronised, an array degraded and NAT ports exhausted, and adds findings. */
  startFaults(): void;
  close(): void;
}

/** The alerts of checks that no scenario triggers, and an old release on a target with the label `member`. */
const findings = [
  ...faults
    .filter(
      ({ alert, check, name }) =>
        check &&
        !(alert.expr && alert.file === 'hosts') &&
        proofs.some((one) => one.alert === name && one.fault === 'host-suffers'),
    )
    .map(
      ({ alert, name }) => `rackwatch_alert{alert="${name}",rule_file="${alert.file}",thing="proof",name="proof"} 1`,
    ),
  'rackwatch_build_info{cluster="old"} 1',
];

/** Counters and start times that increase continuously during a fault. */
const increasingSeries = [
  'frr_bgp_start_time_seconds{router="frr1"}',
  'ovn_gateway_moves_total{network="lxd-net4"}',
  'ovn_controller_flow_computations_total{member="langara",kind="full"}',
  'ovn_vswitch_datapath_lookups_total{member="langara",datapath="system@ovs-system",result="lost"}',
];

/** Samples of node_exporter 1.5 that rules use, and findings. */
const page = (faultSeconds: number | undefined): string => {
  const isFaulty = faultSeconds !== undefined;
  return `# TYPE node_filesystem_avail_bytes gauge
node_filesystem_avail_bytes{device="/dev/md0",fstype="ext4",mountpoint="/"} ${isFaulty ? 1e9 : 6e10}
# TYPE node_filesystem_size_bytes gauge
node_filesystem_size_bytes{device="/dev/md0",fstype="ext4",mountpoint="/"} 1e+11
# TYPE node_zfs_zpool_state gauge
node_zfs_zpool_state{state="degraded",zpool="local"} ${isFaulty ? 1 : 0}
node_zfs_zpool_state{state="online",zpool="local"} ${isFaulty ? 0 : 1}
# TYPE node_md_disks gauge
node_md_disks{device="md0",state="active"} ${isFaulty ? 1 : 2}
node_md_disks{device="md0",state="failed"} ${isFaulty ? 1 : 0}
node_md_disks{device="md0",state="spare"} 0
# TYPE node_md_disks_required gauge
node_md_disks_required{device="md0"} 2
# TYPE node_timex_sync_status gauge
node_timex_sync_status ${isFaulty ? 0 : 1}
# TYPE node_nf_conntrack_stat_insert_failed gauge
node_nf_conntrack_stat_insert_failed ${7 + 40 * (faultSeconds ?? 0)}
${increasingSeries.map((series) => `${series} ${1000 + 10 * (faultSeconds ?? 0)}\n`).join('')}\
frr_rpki_cache_state{router="frr1",vrf="default",mode="tcp",host="192.0.2.50",port="3323"} ${isFaulty ? 0 : 1}
${isFaulty ? findings.map((line) => `${line}\n`).join('') : ''}`;
};

export async function startHostExporter(): Promise<HostExporter> {
  let since: number | undefined;
  const server = createServer((_request, response) => {
    response.setHeader('content-type', 'text/plain; version=0.0.4');
    response.end(page(since === undefined ? undefined : Math.round((Date.now() - since) / 1000)));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    startFaults: () => {
      since ??= Date.now();
    },
    close: () => {
      server.close();
      server.closeAllConnections();
    },
  };
}
