import type { FactsView } from '../../engine/insight.ts';
import { MINUTE_MS } from '../../engine/units.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { instanceName, knownInstances } from '../../model/instances/index-of-instances.ts';
import { networkOfNic } from '../../model/network/index-of-networks.ts';
import { listProbes, type PlacedProbe, type ProbeInput } from '../../model/probes/probes.ts';
import { originsOf } from '../../model/probes/site-probes.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { enumerate } from '../framework/finding.ts';

/* What rackwatch can say about probes that fail together without a known cause. None of it names a cause. */

/** A guest needs up to two minutes to boot, and caches can hide for another round or two that its service is missing. */
const MAX_START_LEAD_MS = 3 * MINUTE_MS;

/** A service that needs a restarting instance already fails while that is stopped, up to a round after its last success. */
const MAX_START_LAG_MS = 1.5 * MINUTE_MS;

/** A reverse proxy returns such a status if the application behind it fails. */
const hasServerError = ({ status = 0 }: PlacedProbe): boolean => status >= 500;

/** Undefined unless the web servers of all probes answer with an error. */
export function describeAnsweringServers(probes: readonly PlacedProbe[]): string | undefined {
  if (!probes.every(hasServerError)) return undefined;
  const names = [...new Set(probes.flatMap(({ instances }) => instances.filter(isRunning).map(instanceName)))];
  return `The web server${names.length > 0 ? ` in ${enumerate(names)}` : ''} itself answers`;
}

/** Advice for the public names whose sites still work at their published ports. It has an action if all probes are such. */
export function adviseOnPublicNames(probes: readonly PlacedProbe[], input: ProbeInput) {
  const worksAtOrigin = (probe: PlacedProbe) => {
    const origins = originsOf(probe, listProbes(input));
    return origins.length > 0 && origins.every(({ condition }) => condition === 'passes');
  };
  const names = probes.filter(worksAtOrigin).map(({ name }) => name);
  if (names.length === 0) return undefined;
  const front = `the DNS records, the router and any CDN in front of ${enumerate(names)}`;
  return names.length === probes.length
    ? { hint: 'The site still works at its published port', action: `Check ${front}` }
    : { hint: `Some sites still work at their published ports, so also check ${front}` };
}

/** Names the instances on the servers of the probes that were started around their last success, the last one first. */
export function describeRecentStarts(
  probes: readonly PlacedProbe[],
  passedAtMs: number,
  facts: FactsView,
): string | undefined {
  const members = new Set(probes.flatMap(({ instances }) => instances.map(({ member }) => member)));
  const started = (knownInstances(facts) ?? [])
    .filter((instance) => members.has(instance.member) && isRunning(instance))
    .map((instance) => ({ name: instanceName(instance), leadMs: passedAtMs - 1000 * (instance.lastUsedAt ?? 0) }))
    .filter(({ leadMs }) => leadMs < MAX_START_LEAD_MS && leadMs > -MAX_START_LAG_MS)
    .toSorted((a, b) => a.leadMs - b.leadMs)
    .map(({ name }) => name);
  if (started.length === 0) return undefined;
  return `${enumerate(started)} ${started.length > 1 ? 'were' : 'was'} started or restarted just before, which may be related`;
}

/** A read-only key sees the ACLs of an instance's devices, but not those of its networks. */
export function describeAcls(instances: readonly InstanceFacts[], facts: FactsView): string | undefined {
  const acls = new Set<string>();
  for (const instance of instances)
    for (const nic of instance.nics)
      for (const acl of [...(nic.acls ?? []), ...(networkOfNic(facts, instance, nic)?.acls ?? [])]) acls.add(acl);
  if (acls.size === 0) return undefined;
  return `The ${acls.size > 1 ? 'ACLs' : 'ACL'} ${enumerate([...acls].toSorted())} may block the traffic`;
}

/** An ACL drops or rejects the connection. It doesn't see that of a proxy device, which starts inside the instance. */
export function describeAclsOnPath(probes: readonly PlacedProbe[], facts: FactsView): string | undefined {
  const filtered = probes.filter(({ failure, publication }) => failure?.step === 'connect' && !publication?.isProxied);
  const instances = filtered.flatMap((probe) => probe.instances);
  return describeAcls(instances, facts);
}
