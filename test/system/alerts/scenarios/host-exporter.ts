import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { faultsWithoutPromql } from '../../../../src/checks/index.ts';

export interface HostExporter {
  readonly port: number;
  /** Makes the disk full, the clock unsynchronised, an array degraded and NAT ports exhausted, and adds findings. */
  startFaults(): void;
  close(): void;
}

/** A finding for each check with a generated alert. */
const findings = faultsWithoutPromql.map(
  ({ check, name }) =>
    `rackwatch_finding{check="${name}",part="${check?.part}",thing="proof",name="proof",state="broken"} 1`,
);

/** Counters and start times that increase continuously during a fault. */
const increasingSeries = [
  'frr_bgp_start_time_seconds{router="frr1"}',
  'frr_vrrp_state_transitions_total{router="frr1",proto="v4",vrid="10",interface="uplink",subinterface="vrrp4-10"}',
  'frr_bfd_peer_session_down_total{router="frr1",local="192.0.2.2",peer="192.0.2.1",vrf="default",interface="uplink",multihop="false"}',
  'ovn_tunnel_flaps_total{member="langara",peer="abydos",interface="ovn-8f1c2a-0"}',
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
rackwatch_expectations_saved ${isFaulty ? 0 : 1}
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
