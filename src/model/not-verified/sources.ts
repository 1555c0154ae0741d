import type { FactsView } from '../../engine/insight.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { currentList } from '../known-list.ts';
import type { NotVerified } from './item.ts';

export function instancesNotVerified(facts: FactsView): readonly NotVerified[] {
  const source = facts.of(lxdFacts)[0]?.source ?? lxdFacts.source;
  const { length } = currentList(facts, lxdFacts, 'instances').filter(
    (instance) =>
      isRunning(instance) &&
      instance.kind === 'virtual-machine' &&
      instance.nics.length > 0 &&
      !instance.reportsAddresses,
  );
  const withoutAgent = {
    source,
    subject: `the addresses and the memory of ${length} virtual ${length === 1 ? 'machine' : 'machines'}`,
    reason: 'only an agent in the virtual machine reports them',
    remedy: `install and start ${source}-agent`,
    alerts: ['InstanceAddressLost', 'InstanceMemoryExhausted'],
  };
  const hidden = {
    source,
    subject: 'the instances that rackwatch cannot list',
    reason: 'its identity is restricted to some projects, or some instances are unreadable',
    remedy: 'allow the identity to view all projects',
    alerts: ['InstanceDown'],
  };
  const isPartial = facts.of(lxdFacts).some((target) => target.up && target.facts.instancesPartial);
  return [...(length > 0 ? [withoutAgent] : []), ...(isPartial ? [hidden] : [])];
}

export function routingNotVerified(facts: FactsView): readonly NotVerified[] {
  const routers = facts
    .of(frrFacts)
    .filter((target) => target.up && target.facts.rolesComplete && target.facts.peers?.length);
  if (routers.length === 0 || routers.some((target) => target.facts.peers?.some(({ role }) => role === 'transit')))
    return [];
  return [
    {
      source: 'frr',
      subject: 'the connection to the internet',
      reason: 'no peer has the role `transit`',
      remedy: 'list the providers in `roles.transit`',
      alerts: ['BgpTransitLost', 'BgpTransitWithoutRoutes'],
    },
  ];
}

export const cephNotVerified = (facts: FactsView): readonly NotVerified[] =>
  currentList(facts, cephFacts, 'refusedCommands').map((refusal) => ({ source: 'ceph', ...refusal }));
