import { withoutDefaultProject } from '../../checks/framework/lone-project.ts';
import type { Instance } from '../../protocols/lxd/api.ts';
import { keyOf } from '../../protocols/lxd/events/request.ts';
import { listInstances } from '../../protocols/lxd/instance-list.ts';
import { parseBoolean } from '../../protocols/lxd/limits.ts';
import { MAX_PROBING_INSTANCES } from '../../sources/probes/facts.ts';
import { connectTo } from './lxd-access.ts';
import { Progress } from './progress.ts';
import type { Discovery } from './render.ts';

/** Instances that have started within this time have probably started with their server. */
const SAME_BOOT_MS = 600_000;

export interface Suggestion {
  /** `NAME` or `PROJECT/NAME` */
  readonly name: string;
  /** The instance on the same network that already has probes, as `PROJECT/NAME`. */
  readonly neighbour?: string | undefined;
}

/**
 * The running instances with which each network has two that probe the internet. The second tells a fault of the
 * network from that of one instance. If the limit doesn't allow that, the first of each network has priority.
 * @param known the instances that have probes, as `PROJECT/NAME`
 */
export async function suggestInstances(
  { access, lxd }: Discovery,
  known: ReadonlySet<string>,
): Promise<readonly Suggestion[]> {
  const cluster = connectTo(access);
  const list = new Progress().attempt('instances', (signal) => listInstances(cluster, { signal, brief: true }));
  const instances = (await list.finally(() => cluster.close())) ?? [];
  const candidates = instances.filter(
    (instance) => instance.status === 'Running' && !instance.ephemeral && networkOf(instance, lxd),
  );
  const byNetwork = Map.groupBy(candidates.toSorted(mostSuitableFirst), (instance) => networkOf(instance, lxd));
  const firsts: Suggestion[] = [];
  const seconds: Suggestion[] = [];
  for (const ofNetwork of byNetwork.values()) {
    const probing = ofNetwork.filter((instance) => known.has(keyOf(instance)));
    const first = probing[0] ?? ofNetwork[0];
    if (!first || probing.length > 1) continue;
    if (probing.length === 0) firsts.push({ name: withoutDefaultProject(keyOf(first)) });
    const others = ofNetwork.filter((instance) => instance !== first);
    // Each member has its own firewall.
    const second =
      others.find((other) => other.location !== first.location && other.type === 'container' && !isOci(other)) ??
      others[0];
    if (second) seconds.push({ name: withoutDefaultProject(keyOf(second)), neighbour: probing.map(keyOf)[0] });
  }
  return [...firsts, ...seconds].slice(0, MAX_PROBING_INSTANCES - known.size);
}

/** Undefined unless it has exactly one. */
function networkOf({ expanded_devices: devices, project }: Instance, lxd: Discovery['lxd']): string | undefined {
  const [nic, ...others] = Object.values(devices ?? {}).filter(({ type }) => type === 'nic');
  const name = nic?.['network'] ?? nic?.['parent'];
  const isOfProject = lxd.layerUsers.networks?.some((network) => network.project === project && network.name === name);
  return name && others.length === 0 ? `${isOfProject ? project : 'default'}/${name}` : undefined;
}

const isOci = ({ expanded_config: config }: Instance): boolean =>
  parseBoolean(config?.['volatile.container.oci']) === true;

/**
 * An OCI container comes last, because it often has neither curl nor a shell. A container needs no agent. Among equals,
 * the one that has run for longest comes first, and then the oldest.
 */
export const mostSuitableFirst = (a: Instance, b: Instance): number =>
  Number(isOci(a)) - Number(isOci(b)) ||
  Number(b.type === 'container') - Number(a.type === 'container') ||
  Math.trunc((Date.parse(a.last_used_at ?? '') - Date.parse(b.last_used_at ?? '')) / SAME_BOOT_MS) ||
  Date.parse(a.created_at ?? '') - Date.parse(b.created_at ?? '');
