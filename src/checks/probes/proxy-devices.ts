import { isRunning } from '../../model/cluster-view.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { listProbes, type PlacedProbe } from '../../model/probes/probes.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import { type BuildCommand, choosePattern } from '../framework/commands.ts';
import { enumerate } from '../framework/finding.ts';
import { hasLoneProject, withoutDefaultProject } from '../framework/lone-project.ts';

interface SilentProxy {
  readonly device: string;
  readonly instance: InstanceFacts;
}

/** Without `nat`, a proxy device accepts connections even if the service is dead, so a refusal is not that of the service. */
function findSilentProxy({ failure, instances: [instance], publication }: PlacedProbe): SilentProxy | undefined {
  const device = publication?.isProxied ? publication.device : undefined;
  return failure?.isRefused && device !== undefined && instance && isRunning(instance)
    ? { device, instance }
    : undefined;
}

/** Undefined unless all probes are refused at proxy devices. */
export function adviseOnProxies(
  probes: readonly PlacedProbe[],
  input: CheckInput,
): { hint: string; action: string } | undefined {
  const proxies = probes.map(findSilentProxy).filter((proxy) => proxy !== undefined);
  if (proxies.length < probes.length) return undefined;
  const devices = [...new Set(proxies.map(({ device }) => device))];
  const instances = enumerate([...new Set(proxies.map(({ instance }) => instanceName(instance)))]);
  const problem = devices.length > 1 ? `devices ${enumerate(devices)} don't` : `device ${enumerate(devices)} doesn't`;
  return {
    hint: `The proxy ${problem} listen, or a firewall rejects the connections`,
    action: `Restart ${hasLoneProject(input) ? withoutDefaultProject(instances) : instances}`,
  };
}

const restartInstance = choosePattern(() => 'lxc restart NAME');

/** The server only starts the process of a proxy device with its instance. */
export const commandToRestartProxy: BuildCommand = (finding, input) => {
  // Without an action of its own, the finding has another cause, or other kinds of probes fail with it.
  const probe = finding.action && listProbes(input).find(({ name }) => name === finding.name);
  const instance = probe && findSilentProxy(probe)?.instance;
  // A protected instance would stay stopped.
  if (!instance || instance.startProtected) return undefined;
  return restartInstance({ ...finding, subject: instanceThing(instance), action: undefined }, input);
};
