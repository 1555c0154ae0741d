import { monitor, simAddress, simPort, startSims, stopSims } from './bmc.ts';
import { managerUrls, monitors, startCeph, stopCeph } from './ceph.ts';
import { ask, type FrrVersion, socketsOf, startFrr, stopFrr, vtysh } from './frr.ts';
import { until } from './lab.ts';
import { clusterMembers, lxdSource, startCluster, startUplink, stopCluster } from './lxd.ts';
import { ovnSource, populate, startDatabases, startHypervisors, stopOvn } from './ovn.ts';

/** For benchmarks, which can only import one file of the labs, because each import includes a copy of Vitest. */
export * as lxdLab from './lxd.ts';

/** FRR version of the rack. */
export const rackFrr: FrrVersion = '8';
export const rackRouters = ['r1', 'r2', 'r3'] as const;

/** Addresses on which the routers accept sessions with LXD's BGP server of each member. */
export const uplinkAddresses = { m1: '198.51.100.24', m2: '198.51.100.25', m3: '198.51.100.26' } as const;

/** Subnet of the cluster's bridge, which each member announces. */
const bridgeSubnet = '10.98.0.0/24';

/**
 * Five real systems, connected as far as the kernel allows: each member of the LXD cluster has BGP sessions with the
 * three routers, a BMC, an OVN hypervisor and a Ceph host with other names.
 */
export async function startRack(): Promise<void> {
  await Promise.all([
    startSims(clusterMembers.length, { powered: true }),
    startOvn(),
    startFrr(rackFrr),
    startCluster(),
    startCeph(),
  ]);
  // Before LXD connects, because a neighbour from a listen range cannot be configured afterwards.
  const neighbors = Object.values(uplinkAddresses).map((address) => `neighbor ${address} peer-group HOSTS`);
  for (const router of rackRouters)
    await vtysh(rackFrr, router, 'configure terminal', 'router bgp 64512', ...neighbors);
  await startUplink();
  await untilAnnounced(bridgeSubnet, Object.values(uplinkAddresses));
}

async function startOvn(): Promise<void> {
  await startDatabases();
  await startHypervisors();
  await populate();
}

export async function stopRack(): Promise<void> {
  // The links between members and routers are removed with either end.
  await Promise.all([stopSims(), stopOvn(), stopCluster(), stopCeph()]);
  await stopFrr(rackFrr);
}

/** Configuration for all systems. The password of the BMCs is in the environment. */
export function rackConfig(): object {
  process.env['RACK_BMC'] = monitor.password();
  const uncached = { min_age: '0s' };
  return {
    members: {
      m1: { ceph_host: 'abydos', chassis: 'lab-h1' },
      m2: { ceph_host: 'langara', chassis: 'lab-h2' },
      m3: { ceph_host: 'orilla', chassis: 'lab-h3' },
    },
    sources: {
      lxd: { ...lxdSource(clusterMembers), ...uncached },
      ceph: { managers: Object.values(managerUrls), monitors, ...uncached },
      ovn: { ...ovnSource(), ...uncached },
      frr: {
        routers: rackRouters.map((name) => ({ name, sockets: socketsOf(rackFrr, name) })),
        roles: { transit: ['CORE'], host: ['HOSTS'] },
        ...uncached,
      },
      bmc: {
        defaults: { user: monitor.user, password: { env: 'RACK_BMC' } },
        targets: clusterMembers.map((member, index) => ({ member, address: simAddress(index + 1), port: simPort })),
        ...uncached,
      },
    },
  };
}

interface Lookup {
  readonly paths?: readonly {
    readonly peer: { readonly type: string };
    readonly nexthops: readonly { readonly ip: string }[];
  }[];
}

/** Waits until each router has received a prefix from exactly these neighbours, without other routers. */
export async function untilAnnounced(prefix: string, nexthops: readonly string[]): Promise<void> {
  for (const router of rackRouters) {
    const isAnnounced = async () => {
      const { paths = [] } = await ask<Lookup>(rackFrr, router, `show bgp ipv4 unicast ${prefix} json`);
      const received = paths.filter(({ peer }) => peer.type === 'external').flatMap((path) => path.nexthops);
      return (
        received
          .map(({ ip }) => ip)
          .sort()
          .join() === [...nexthops].sort().join()
      );
    };
    await until(isAnnounced, {
      what: `${router} has ${prefix} by ${nexthops.join(' and ') || 'no router'}`,
      everyMs: 300,
    });
  }
}
