import { SourceError } from '../../../engine/errors.ts';
import type { CollectInput } from '../../../engine/source.ts';
import type { Instance } from '../../../protocols/lxd/api.ts';
import { keyOf } from '../../../protocols/lxd/events/request.ts';
import { isExpectedInMetrics } from '../../../protocols/lxd/instance-activity.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import type { LxdConfig } from '../config.ts';

const isMachine = ({ type }: Instance): boolean => type === 'virtual-machine';

/** By the last state of the machine, which does not depend on `/1.0/metrics`. */
export const hadAgent = ({ cluster }: LxdMember, key: string): boolean =>
  (cluster.instances.find(key)?.state?.processes ?? 0) > 0;

/**
 * `PROJECT/NAME` of the running virtual machines that have no samples. Incus 7.6 and later omit a machine whose agent
 * hangs, and for a moment one that has been moved.
 */
export const listOmittedMachines = (client: LxdMember, agents: ReadonlyMap<string, boolean>): readonly string[] =>
  client.cluster.instances.listed
    .filter((instance) => isMachine(instance) && client.hosts(instance) && isExpectedInMetrics(instance))
    .map(keyOf)
    .filter((key) => !agents.has(key));

/**
 * The error for a member whose metrics have no instances, or undefined if hanging agents can explain that.
 * @param expected undefined for an identity that cannot list instances
 * @param isEmpty whether even the server's own samples are missing, which it withholds from restricted certificates
 */
export async function explainMissingInstances(
  { client, config, signal }: CollectInput<LxdMember, LxdConfig>,
  expected: readonly Instance[] | undefined,
  isEmpty: boolean,
  cause: unknown,
): Promise<SourceError | undefined> {
  // Only a separate certificate can lack the permission for a machine that is listed.
  const mayHang = (instance: Instance) => isMachine(instance) && !(config.metrics && hadAgent(client, keyOf(instance)));
  if (expected?.every(mayHang)) return undefined;
  // The server does not show the settings of a metrics certificate to that certificate.
  const usesMetricsCertificate = config.metrics !== undefined || expected === undefined;
  if (usesMetricsCertificate && isEmpty)
    return new SourceError('forbidden', '/1.0/metrics is empty: is the certificate restricted to projects?', { cause });
  if (!usesMetricsCertificate && (await client.cluster.isRestrictedToProjects(signal)))
    return new SourceError('forbidden', '/1.0/metrics has no instances for this restricted certificate', { cause });
  return new SourceError('unavailable', '/1.0/metrics has no samples of the running instances', { cause });
}
