import { openCluster } from '../../../config/lxd-access.ts';
import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import { LxdExec } from '../../../protocols/lxd/exec.ts';
import { SshTunnel } from '../../../protocols/ssh/ssh.ts';
import { type Daemon, daemons } from '../../../protocols/vty/commands.ts';
import { dialVty, type VtyAddress } from '../../../protocols/vty/dial.ts';
import { ExecTransport } from '../../../protocols/vty/exec-transport.ts';
import { SocketTransport } from '../../../protocols/vty/socket-transport.ts';
import type { Transport } from '../../../protocols/vty/transport.ts';
import { hasAccessKeys, type LxdConfig, mergeAccess, type RouterConfig } from '../config.ts';

/** Clients for the LXD clusters in which routers run. Routers without their own connection settings share one. */
export class RouterClusters {
  readonly #clusters: LxdCluster[] = [];
  #defaultCluster: LxdCluster | undefined;

  /** @throws if a certificate is unreadable */
  open(defaults: LxdConfig, access: LxdConfig): LxdCluster {
    if (hasAccessKeys(access)) return this.#add(mergeAccess(defaults, access));
    this.#defaultCluster ??= this.#add(defaults);
    return this.#defaultCluster;
  }

  #add(access: LxdConfig): LxdCluster {
    const cluster = openCluster(access);
    this.#clusters.push(cluster);
    return cluster;
  }

  async close(): Promise<void> {
    await Promise.all(this.#clusters.map((cluster) => cluster.close()));
  }
}

/**
 * Creates the transport for a router according to its configuration, without network I/O.
 * @throws if a certificate is unreadable
 */
export function openTransport(
  { lxd, sockets = '/var/run/frr', ssh }: RouterConfig,
  lxdDefaults: LxdConfig,
  clusters: RouterClusters,
): Transport {
  if (lxd) return new ExecTransport(new LxdExec(clusters.open(lxdDefaults, lxd), lxd));
  if (ssh) {
    const tunnel = new SshTunnel(ssh);
    return new SocketTransport({
      daemons,
      dial: (daemon) => tunnel.dial(`${ssh.sockets}/${daemon}.vty`),
      close: () => tunnel.close(),
    });
  }
  const addressOf = (daemon: Daemon): VtyAddress | undefined =>
    typeof sockets === 'string' ? { path: `${sockets}/${daemon}.vty` } : sockets[daemon];
  return new SocketTransport({
    daemons: daemons.filter(addressOf),
    dial: (daemon, signal) => dialVty(addressOf(daemon) as VtyAddress, signal),
  });
}
