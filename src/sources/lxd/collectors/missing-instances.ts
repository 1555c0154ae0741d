import { SourceError } from '../../../engine/errors.ts';
import type { CollectInput } from '../../../engine/source.ts';
import type { Instance } from '../../../protocols/lxd/api.ts';
import { keyOf } from '../../../protocols/lxd/events/request.ts';
import { isExpectedInMetrics } from '../../../protocols/lxd/instance-activity.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import type { LxdConfig } from '../config.ts';

type Input = CollectInput<LxdMember, LxdConfig>;

/**
 * Whether the agent can be why an instance has no samples. Incus 7.6 and later omit a virtual machine whose agent hangs,
 * and for a moment one that has been moved. A separate certificate may also lack the permission, so the state decides.
 */
function mayLackAgent(instance: Instance, { client, config }: Input): boolean {
  if (instance.type !== 'virtual-machine') return false;
  return !config.metrics || (client.cluster.instances.find(keyOf(instance))?.state?.processes ?? 0) <= 0;
}

/** `PROJECT/NAME` of the running virtual machines that the server's metrics omit because of their agent. */
export function listOmittedMachines(input: Input, reported: ReadonlySet<string>): readonly string[] {
  const { client } = input;
  return client.cluster.instances.listed
    .filter((instance) => mayLackAgent(instance, input) && client.hosts(instance) && isExpectedInMetrics(instance))
    .map(keyOf)
    .filter((key) => !reported.has(key));
}

/**
 * The error for a member whose metrics have no instances, or undefined if hanging agents can explain that.
 * @param expected undefined for an identity that cannot list instances
 * @param isEmpty whether even the server's own samples are missing, which it withholds from restricted certificates
 */
export async function explainMissingInstances(
  input: Input,
  expected: readonly Instance[] | undefined,
  isEmpty: boolean,
  cause: unknown,
): Promise<SourceError | undefined> {
  const { client, config, signal } = input;
  if (expected?.every((instance) => mayLackAgent(instance, input))) return undefined;
  // The server does not show the settings of a metrics certificate to that certificate.
  const usesMetricsCertificate = config.metrics !== undefined || expected === undefined;
  if (usesMetricsCertificate && isEmpty)
    return new SourceError('forbidden', '/1.0/metrics is empty: is the certificate restricted to projects?', { cause });
  if (!usesMetricsCertificate && (await client.cluster.isRestrictedToProjects(signal)))
    return new SourceError('forbidden', '/1.0/metrics has no instances for this restricted certificate', { cause });
  return new SourceError('unavailable', '/1.0/metrics has no samples of the running instances', { cause });
}
