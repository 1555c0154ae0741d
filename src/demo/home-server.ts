/** Inventory of `--members 1`: a standalone server in a home network. */
export const homeServer = { name: 'homelab', address: '192.168.1.10' };

interface HomeInstance {
  readonly cpus: number;
  readonly memoryBytes: number;
  readonly kind?: 'virtual-machine';
  readonly proxyPort?: number;
  readonly stopped?: true;
}

const GIB = 2 ** 30;

/** What differs from the generated properties of an instance, by name. */
export const homeInstances: Readonly<Record<string, HomeInstance>> = {
  nextcloud: { cpus: 4, memoryBytes: 4 * GIB, proxyPort: 443 },
  postgres: { cpus: 2, memoryBytes: 4 * GIB },
  jellyfin: { cpus: 4, memoryBytes: 4 * GIB, proxyPort: 8096 },
  homeassistant: { cpus: 2, memoryBytes: 4 * GIB, kind: 'virtual-machine' },
  gitea: { cpus: 1, memoryBytes: GIB, proxyPort: 80 },
  minecraft: { cpus: 4, memoryBytes: 6 * GIB, proxyPort: 25565 },
  wireguard: { cpus: 1, memoryBytes: GIB / 4 },
  sandbox: { cpus: 2, memoryBytes: 2 * GIB, stopped: true },
};
