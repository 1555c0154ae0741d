import { homeServer } from '../home-server.ts';
import { hostCpu, hostLoadOf, hostMemoryBytes } from '../load.ts';
import { isStandalone, members, voters } from '../rack.ts';
import { apiExtensions } from './api-extensions.ts';
import { ApiError, type ApiRequest } from './request.ts';
import { resourcesOfPool, storagePools } from './storage.ts';

/** Response of `GET /1.0` to an untrusted client. */
export const untrustedInfo = () => ({
  api_extensions: apiExtensions,
  api_status: 'stable',
  api_version: '1.0',
  auth: 'untrusted',
  public: false,
  auth_methods: ['tls'],
});

const lxcFeatures = `
  cgroup2 core_scheduling devpts_fd idmapped_mounts_v2 mount_injection_file network_gateway_device_route network_ipvlan
  network_l2proxy network_phys_macvlan_mtu network_veth_router pidfd seccomp_allow_deny_syntax seccomp_notify
  seccomp_proxy_send_notify_fd`
  .trim()
  .split(/\s+/);

/** The fields of `environment` that are the same on all members. */
const commonEnvironment = {
  architectures: ['x86_64', 'i686'],
  backup_metadata_version_range: [1, 2],
  driver: 'lxc | qemu',
  driver_version: '6.0.4 | 8.2.2',
  instance_types: ['container', 'virtual-machine'],
  firewall: 'nftables',
  kernel: 'Linux',
  kernel_architecture: 'x86_64',
  kernel_features: {
    idmapped_mounts: 'true',
    netnsid_getifaddrs: 'true',
    seccomp_listener: 'true',
    seccomp_listener_continue: 'true',
    uevent_injection: 'true',
    unpriv_binfmt: 'true',
    unpriv_fscaps: 'true',
  },
  kernel_version: '6.8.0-100-generic',
  lxc_features: Object.fromEntries(lxcFeatures.map((name) => [name, 'true'])),
  os_name: 'Ubuntu',
  os_version: '24.04',
  project: 'default',
  server: 'lxd',
  server_clustered: !isStandalone,
  server_event_mode: 'full-mesh',
  server_lts: true,
  server_pid: 2417,
  server_version: '5.21.4',
  storage: isStandalone ? 'zfs' : 'ceph | cephfs | zfs',
  storage_version: isStandalone ? '2.2.2-0ubuntu9.4' : '17.2.9 | 17.2.9 | 2.2.2-0ubuntu9.4',
  storage_supported_drivers: [
    { Name: 'ceph', Version: '17.2.9', Remote: true },
    { Name: 'cephfs', Version: '17.2.9', Remote: true },
    { Name: 'dir', Version: '1', Remote: false },
    { Name: 'zfs', Version: '2.2.2-0ubuntu9.4', Remote: false },
  ],
};

/** `GET /1.0` */
export function showServer({ addresses, certificate, fingerprint, member, reportedCertificates, state }: ApiRequest) {
  const address = addresses.get(member)?.replace('https://', '') as string;
  return {
    config: {
      'cluster.https_address': isStandalone ? undefined : address,
      'core.https_address': isStandalone ? address.replace('127.0.0.1', '[::]') : address,
      ...Object.fromEntries(state.lxdConfig),
    },
    ...untrustedInfo(),
    api_extensions:
      state.server === 'incus'
        ? [...apiExtensions, 'network_hwaddr_pattern', 'cluster_evacuating_restoring']
        : apiExtensions,
    auth: 'trusted',
    auth_user_name: 'rackwatch',
    auth_user_method: 'tls',
    client_certificate: true,
    environment: {
      addresses: [isStandalone ? address.replace('127.0.0.1', homeServer.address) : address],
      certificate: state.faults.expiringCertificates.has('cluster')
        ? reportedCertificates.expiringCluster.certificate
        : certificate,
      certificate_fingerprint: fingerprint,
      ...commonEnvironment,
      ...(state.server === 'incus' ? { server: 'incus', server_version: '7.0.2' } : {}),
      ...(state.faults.oldKernels.has(member) ? { kernel_version: '6.8.0-87-generic' } : {}),
      server_name: member,
    },
  };
}

/** `GET /1.0/cluster` */
export const showCluster = ({ member }: ApiRequest) => ({
  server_name: isStandalone ? '' : member,
  enabled: !isStandalone,
  member_config: [
    {
      entity: 'storage-pool',
      name: 'local',
      key: 'source',
      value: '',
      description: '"source" property for storage pool "local"',
    },
  ],
});

/** `GET /1.0/cluster/members?recursion=1` */
export const listClusterMembers = (request: ApiRequest) => {
  if (isStandalone) throw new ApiError(500, 'Server is not clustered');
  const leader = voters.find(({ name }) => request.state.isReachable(name))?.name;
  return members.map((member) => {
    const { failureDomain, name } = member;
    const isVoter = voters.includes(member);
    return {
      roles: [...(name === leader ? ['database-leader'] : []), ...(isVoter ? ['database'] : [])],
      failure_domain: failureDomain,
      description: '',
      config: {},
      groups: ['default'],
      server_name: name,
      url: request.addresses.get(name),
      database: isVoter,
      ...memberStatus(name, request),
      architecture: 'x86_64',
    };
  });
};

const OFFLINE_AFTER_MS = 20_000;

/** An evacuated member stays `Evacuated` when it dies. Any other member stays `Online` for 20 s after it dies. */
function memberStatus(name: string, { state }: ApiRequest): { status: string; message: string } {
  const maintenance = state.maintenance.find(({ member }) => member === name);
  const message = 'Unavailable due to maintenance';
  if (state.server === 'incus' && maintenance && maintenance.kind !== 'heal')
    return { status: maintenance.kind === 'evacuate' ? 'Evacuating' : 'Restoring', message };
  if (state.isEvacuated(name)) return { status: 'Evacuated', message };
  if (state.faults.blockedMembers.has(name)) return { status: 'Blocked', message: 'Needs updating to newer version' };
  const outage = state.outagesOf(name).find(({ to }) => to === undefined);
  const now = state.clock.now();
  const heartbeatAt = outage?.from ?? state.faults.failedHeartbeats.get(name) ?? now;
  const offlineMs = (now - heartbeatAt) * state.speed;
  if (offlineMs < OFFLINE_AFTER_MS) return { status: 'Online', message: 'Fully operational' };
  const heartbeat = new Date(heartbeatAt).toISOString().replace('T', ' ').replace('Z', ' +0000 UTC');
  return { status: 'Offline', message: `No heartbeat for ${offlineMs / 1000}s (${heartbeat})` };
}

/** `GET /1.0/cluster/members/NAME/state`, which LXD 5.21 supports. LXD 5.0 responds with 501. */
export function showClusterMemberState({ path: [name = ''], state }: ApiRequest) {
  if (isStandalone || !members.some((member) => member.name === name))
    throw new ApiError(404, 'Cluster member not found');
  const { load, memoryUsedBytes, processes } = hostLoadOf(name, state);
  return {
    sysinfo: {
      uptime: Math.floor((state.clock.now() - state.bootedAt(name)) / 1000),
      load_averages: [load, load * 0.97, load * 0.94].map((value) => Math.round(value * 100) / 100),
      total_ram: hostMemoryBytes,
      free_ram: hostMemoryBytes - memoryUsedBytes,
      shared_ram: 1.5 * 2 ** 30,
      buffered_ram: 2 ** 30,
      total_swap: 0,
      free_swap: 0,
      processes,
      logical_cpus: hostCpu.threads,
    },
    storage_pools: Object.fromEntries(storagePools.map(({ name: pool }) => [pool, resourcesOfPool(pool, name, state)])),
  };
}
