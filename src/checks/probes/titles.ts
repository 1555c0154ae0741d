import { instanceName } from '../../model/instances/index-of-instances.ts';
import { listProbes, type PlacedProbe, type ProbeInput } from '../../model/probes/probes.ts';
import { canonicalAddress } from '../../model/routing/prefix.ts';
import { enumerate } from '../framework/finding.ts';

/**
 * Adds the instances to the title. A site behind several proxies keeps only its name, because a list of proxies
 * wouldn't help.
 */
export function probeTitle({ host, instances, name }: PlacedProbe): string {
  const isAddress = canonicalAddress(host) !== undefined;
  if (instances.length === 0 || (instances.length > 1 && !isAddress)) return name;
  const names = enumerate(instances.map(instanceName), 2);
  if (!isAddress || !name.includes(host)) return `${name} of ${names}`;
  return `${instances.length > 1 ? 'the service of ' : ''}${names} at ${name}`;
}

/** Keyed by probe name, because the archive only stores the name. */
export const listProbeTitles = (input: ProbeInput): ReadonlyMap<string, string> =>
  new Map(listProbes(input).map((probe) => [probe.name, probeTitle(probe)]));
