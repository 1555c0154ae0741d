import { waitAtMost } from '../../engine/clock.ts';
import type { Memo } from '../memo.ts';
import { maxAge } from './ages.ts';
import { decodeEntity } from './entity.ts';
import type { Network, NetworkAllocation } from './network-api.ts';
import type { LxdApi } from './server.ts';

/** The server only shows the settings of a network to an identity that may edit it. */
export const isConfigHidden = ({ config }: Network): boolean => Object.keys(config ?? {}).length === 0;

/** The settings of a network that other responses reveal. */
export interface RevealedSettings {
  readonly subnets: readonly Pick<NetworkAllocation, 'addresses' | 'nat'>[];
  readonly uplink?: string | undefined;
  readonly parent?: string | undefined;
}

/** LXD starts a process for each OVN port to list the allocations, so a scrape does not wait for a long list. */
const WAIT_MS = 1000;
const TIMEOUT_MS = 120_000;

interface KnownSubnets {
  /** The networks at the time of the request. */
  readonly names: ReadonlySet<string>;
  readonly byNetwork: ReadonlyMap<string | undefined, readonly NetworkAllocation[]>;
}

/** Finds the subnets, uplinks and parents of networks whose settings are hidden. */
export class HiddenNetworks {
  readonly #api: Pick<LxdApi, 'get'>;
  readonly #memo: Memo;
  /** By project. It stays after an error, because the request fails while a member of a cluster is down. */
  readonly #known = new Map<string, KnownSubnets>();
  readonly #requestedNames = new Map<string, string>();

  constructor(api: Pick<LxdApi, 'get'>, memo: Memo) {
    this.#api = api;
    this.#memo = memo;
  }

  /**
   * Returns the settings by the name of the network, without those that are not known yet.
   * @param listUplinks returns the networks of the project `default`
   */
  async reveal(
    project: string,
    networks: readonly Network[],
    listUplinks: () => Promise<readonly Network[]>,
  ): Promise<ReadonlyMap<string, RevealedSettings>> {
    const hidden = networks.filter((network) => ['bridge', 'ovn'].includes(network.type) && isConfigHidden(network));
    if (hidden.length === 0) return new Map();
    const names = hidden.map(({ name }) => name);
    const [candidates] = await Promise.all([
      hidden.some(({ type }) => type === 'ovn') ? listUplinks().catch(() => []) : [],
      this.#refresh(project, names),
    ]);
    const uplinks = uplinksByUser(candidates, project);
    const known = this.#known.get(project);
    const revealed = new Map<string, RevealedSettings>();
    for (const network of hidden.filter(({ name }) => known?.names.has(name))) {
      const uplink = uplinks.get(network.name);
      const parent = uplink
        ? undefined
        : (findParent(network, project, networks, project) ?? findParent(network, project, candidates, 'default'));
      revealed.set(network.name, { subnets: known?.byNetwork.get(network.name) ?? [], uplink, parent });
    }
    return revealed;
  }

  #refresh(project: string, names: readonly string[]): Promise<unknown> {
    // The events of networks invalidate the keys with this prefix.
    const key = `/1.0/networks: allocations of ${project}`;
    if (this.#requestedNames.get(project) !== names.join('/')) this.#memo.forget(key);
    this.#requestedNames.set(project, names.join('/'));
    const read = async () => {
      const signal = AbortSignal.timeout(TIMEOUT_MS);
      const all = await this.#api.get<NetworkAllocation[] | null>('/1.0/network-allocations', signal, { project });
      const subnets = (all ?? []).filter(({ type }) => type === 'network');
      const byNetwork = Map.groupBy(subnets, ({ used_by: url }) => decodeEntity(url)?.name);
      this.#known.set(project, { names: new Set(names), byNetwork });
    };
    return this.#memo.read(key, maxAge.state, () =>
      waitAtMost(
        read().catch(() => undefined),
        WAIT_MS,
      ),
    );
  }
}

/** An uplink lists its OVN networks as users. So does an OVN network with its peers. */
const uplinksByUser = (networks: readonly Network[], project: string): ReadonlyMap<string, string> =>
  new Map(
    networks.flatMap(({ name, type, used_by: urls }) =>
      (type === 'ovn' ? [] : (urls ?? [])).flatMap((url) => {
        const user = decodeEntity(url);
        return user?.kind === 'networks' && user.project === project ? [[user.name, name] as const] : [];
      }),
    ),
  );

/** A parent lists its children as users. Unlike a peer, a child doesn't list it in return. */
const findParent = (child: Network, project: string, candidates: readonly Network[], theirProject: string) =>
  candidates.find(
    (other) =>
      other.type === 'ovn' && isUsedBy(other, project, child.name) && !isUsedBy(child, theirProject, other.name),
  )?.name;

const isUsedBy = ({ used_by: urls }: Network, project: string, name: string): boolean =>
  (urls ?? []).some((url) => {
    const user = url.startsWith('/1.0/networks/') ? decodeEntity(url) : undefined;
    return user?.project === project && user.name === name;
  });
