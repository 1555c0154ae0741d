import { unique } from '../../../engine/lists.ts';
import { type InstanceRule, matchesRule } from '../../../protocols/lxd/instance-finder.ts';
import { listInstances } from '../../../protocols/lxd/instance-list.ts';
import { withProject } from '../../../sources/probes/config.ts';
import type { Discovery } from '../render.ts';
import { type Client, withServer } from './client.ts';
import { type Connection, ruleFor } from './connections.ts';

/** The instances of the routers and probes that `init` has added, unless their source has a key of its own. */
export function listAddedRules({ newInternetProbes, newRouters }: Discovery, sharing: readonly Connection[]) {
  const usesKey = (source: string, needsAccess = false) =>
    needsAccess || sharing.some(({ path }) => path.join('.') === `sources.${source}.lxd`);
  const routers = usesKey('frr', newRouters?.needsAccess) ? (newRouters?.routers ?? []) : [];
  const probes = usesKey('probes', newInternetProbes?.needsAccess) ? (newInternetProbes?.targets ?? []) : [];
  return [
    ...routers.map(({ lxd }) => ({ project: lxd.project, name: lxd.instance })),
    ...probes.map(({ from }) => ruleFor(withProject(from))),
  ];
}

/**
 * The instances that the rules match now, running or not, as `PROJECT/NAME`. A permission for a pattern would also
 * cover every instance that somebody creates later.
 * @param granted instances that keep their permission while their member is offline, which hides their configuration
 */
export async function findInstances(client: Client, rules: readonly InstanceRule[], granted: readonly string[] = []) {
  if (rules.length === 0) return [];
  const instances = await withServer(client, (server, signal) => listInstances(server, { signal, brief: true }));
  const nameOf = ({ name, project }: (typeof instances)[number]) => `${project}/${name}`;
  const needed = instances.filter(
    (instance) =>
      rules.some((rule) => matchesRule(rule, instance)) ||
      (!instance.expanded_config && granted.includes(nameOf(instance))),
  );
  return unique(needed.map(nameOf)).toSorted();
}
