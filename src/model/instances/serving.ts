import type { FactsView } from '../../engine/insight.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { changeInstances } from '../changed-facts.ts';
import { hasKnownState, viewCluster } from '../cluster-view.ts';
import { holdersOf } from '../inventories/probe-things.ts';
import { isReadDuringSilence, powerByMember } from '../members/index-of-members.ts';
import { listProbes, type ProbeInput } from '../probes/probes.ts';
import { canonicalAddress } from '../routing/prefix.ts';

/** Sets `isServing`. A daemon that dies leaves its instances running, and only their probes can show that. */
export function withServingInstances(input: ProbeInput): FactsView {
  const { facts, hasSeen } = input;
  const view = viewCluster(facts);
  if (view.instances?.every((instance) => hasKnownState(instance, view)) !== false) return facts;
  const serving = new Set<InstanceFacts>();
  for (const { address = '', ageSeconds, condition, instances } of listProbes(input)) {
    const receivers = instances.length > 0 ? instances : holdersOf(facts, canonicalAddress(address) ?? '', hasSeen);
    const [instance] = receivers;
    // Any backend of a load balancer may have answered.
    if (condition !== 'passes' || !instance || receivers.length > 1) continue;
    if (hasKnownState(instance, view) || powerByMember(facts).get(instance.member) === false) continue;
    if (isReadDuringSilence(facts, instance.member, ageSeconds)) serving.add(instance);
  }
  return changeInstances(facts, (instance) => (serving.has(instance) ? { ...instance, isServing: true } : instance));
}
