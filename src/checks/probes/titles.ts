import { instanceName } from '../../model/index-of-instances.ts';
import { listProbes, type PlacedProbe, type ProbeInput } from '../../model/probes/probes.ts';
import { canonicalAddress } from '../../model/routes/prefix.ts';
import { enumerate } from '../finding.ts';

/** An address alone does not tell which service it is. The name of a site does, and its proxies would not. */
export function probeTitle({ host, instances, name }: PlacedProbe): string {
  const namesInstances = instances.length === 1 || (instances.length > 1 && canonicalAddress(host) !== undefined);
  return namesInstances ? `${name} of ${enumerate(instances.map(instanceName), 2)}` : name;
}

/** By the name of a probe, which is all that the archive has. */
export const listProbeTitles = (input: ProbeInput): ReadonlyMap<string, string> =>
  new Map(listProbes(input).map((probe) => [probe.name, probeTitle(probe)]));
