import { codeOf } from '../../engine/errors.ts';
import type { Memo } from '../memo.ts';
import { maxAge } from './ages.ts';
import { type Network, networkNamesOf, type ProjectNetwork } from './network-api.ts';
import { listInProject, type ProjectReader, projectsWithFeature } from './project-lists.ts';
import type { LxdApi } from './server.ts';

const PATH = '/1.0/networks';

/** Interfaces of instances, which come and go. */
const instanceInterface = /^(veth|tap)[0-9a-f]{8}$/;

/** The whole list is also read this often, in case a change has left the list of names as it was. */
const MAX_CLASSIFICATION_AGE_MS = 3_600_000;

/** Which networks of the project `default` are managed, valid while the list of all names stays the same. */
interface Classification {
  readonly at: number;
  readonly allNames: string;
  readonly managedNames: readonly string[];
}

/** Lists the managed networks of a cluster. */
export class ManagedNetworks {
  readonly #cluster: ProjectReader & Pick<LxdApi, 'get'>;
  readonly #memo: Memo;
  #classification: Classification | undefined;
  #last: readonly ProjectNetwork[] | undefined;

  constructor(cluster: ProjectReader & Pick<LxdApi, 'get'>, memo: Memo) {
    this.#cluster = cluster;
    this.#memo = memo;
  }

  /** The networks of a project that has its own, without shared ones. Empty if the project was deleted. */
  async of(project: string, signal: AbortSignal): Promise<readonly Network[]> {
    if (project === 'default') return this.#memo.read(`${PATH} of default`, maxAge.list, () => this.#ofDefault(signal));
    const listed = (await listInProject<Network>(this.#cluster, 'networks', project, signal)) ?? [];
    return listed.filter((network) => isManaged(network) && network.project !== 'default');
  }

  /**
   * The last known networks of all readable projects. Only waits for the first list, so that a cluster without a quorum
   * does not delay the reads of its members. Ignores errors, which `of` throws as well.
   */
  async all(signal: AbortSignal): Promise<readonly ProjectNetwork[]> {
    const refresh = async () => {
      this.#last = await this.#listAll(signal).catch(() => this.#last ?? []);
    };
    const refreshing = this.#memo.read(`${PATH} of all projects`, maxAge.list, refresh);
    if (!this.#last) await refreshing;
    return this.#last ?? [];
  }

  async #listAll(signal: AbortSignal): Promise<readonly ProjectNetwork[]> {
    const lists = (await projectsWithFeature(this.#cluster, 'networks', signal)).map((project) =>
      this.of(project, signal).then(
        (networks) => networks.map((network) => ({ project, network })),
        () => this.#last?.filter((entry) => entry.project === project) ?? [],
      ),
    );
    return (await Promise.all(lists)).flat();
  }

  /**
   * The list of `default` includes the interfaces of the host, and the server searches all instances for each entry. If
   * they are the majority, it is cheaper to read the managed networks one by one.
   */
  async #ofDefault(signal: AbortSignal): Promise<readonly Network[]> {
    const known = await this.#readKnown(signal).catch((error: unknown) => {
      if (codeOf(error) !== 'not_found') throw error;
    });
    if (known) return known;
    const listed = await this.#cluster.get<readonly Network[]>(PATH, signal, { recursion: 1, project: 'default' });
    const managed = listed.filter(isManaged);
    const [allNames, managedNames] = [joinNames(listed.map(({ name }) => name)), managed.map(({ name }) => name)];
    this.#classification = { at: performance.now(), allNames, managedNames };
    return managed;
  }

  /** Returns undefined if it is not known which networks are managed. */
  async #readKnown(signal: AbortSignal): Promise<readonly Network[] | undefined> {
    const query = { project: 'default' };
    const names = networkNamesOf(await this.#cluster.get(PATH, signal, query));
    const known = this.#classification;
    const isCurrent = known?.allNames === joinNames(names) && performance.now() - known.at < MAX_CLASSIFICATION_AGE_MS;
    const managedNames = isCurrent ? known.managedNames : namesBeforeInterfaces(names);
    if (!managedNames || 2 * managedNames.length >= names.length) return undefined;
    const networks = await Promise.all(
      managedNames.map((name) => this.#cluster.get<Network>(`${PATH}/${encodeURIComponent(name)}`, signal, query)),
    );
    return networks.every(isManaged) ? networks : undefined;
  }
}

/**
 * LXD and Incus list the managed networks first, and then the interfaces in the order of the kernel, which starts with
 * `lo`. The API does not promise that, so a list that is sorted or starts with `lo` is not interpreted.
 */
function namesBeforeInterfaces(names: readonly string[]): readonly string[] | undefined {
  const index = names.indexOf('lo');
  const isSorted = names.every((name, position) => (names[position - 1] ?? '') <= name);
  return index > 0 && !isSorted ? names.slice(0, index) : undefined;
}

const isManaged = ({ managed }: Network): boolean => managed;

/** Keeps the order, which changes if a new network takes the name of an interface. */
const joinNames = (names: readonly string[]): string => names.filter((name) => !instanceInterface.test(name)).join('/');
