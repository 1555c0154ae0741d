import type { FactsView, HasSeen } from '../../../engine/insight.ts';
import { completeFacts } from '../../../engine/insight.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { isRunning } from '../../cluster-view.ts';
import { instanceName } from '../../instances/index-of-instances.ts';
import { machinesWithoutAgent } from '../../instances/machines.ts';
import { currentList } from '../../known-list.ts';
import type { Doubt } from '../../network/listeners.ts';
import { doubtAbout, listListeners } from '../../network/listeners.ts';
import { routedFamilies } from '../../routing/forwarding.ts';
import type { NotVerified } from './item.ts';

export function instancesNotVerified(facts: FactsView): readonly NotVerified[] {
  const source = facts.of(lxdFacts)[0]?.source ?? lxdFacts.source;
  const { length } = currentList(facts, lxdFacts, 'instances').filter(
    (instance) =>
      isRunning(instance) &&
      instance.kind === 'virtual-machine' &&
      (machinesWithoutAgent(facts).has(instanceName(instance)) ||
        (instance.nics.length > 0 && !instance.reportsAddresses && !instance.hasMoreAddresses)),
  );
  const withoutAgent = {
    source,
    subject: `the CPU, the file systems, the addresses and the memory of ${length} virtual ${length === 1 ? 'machine' : 'machines'}`,
    reason: 'only an agent in the virtual machine reports them',
    remedy: `install and start ${source}-agent`,
    input: 'guest-agent' as const,
  };
  const hidden = {
    source,
    subject: 'the instances that rackwatch cannot list',
    reason: 'its identity is restricted to some projects, or some instances are unreadable',
    remedy: 'allow the identity to view all projects',
    input: 'all-instances' as const,
  };
  const isPartial = facts.of(lxdFacts).some((target) => target.up && target.facts.isRestricted);
  return [...(length > 0 ? [withoutAgent] : []), ...(isPartial ? [hidden] : [])];
}

export function routingNotVerified(facts: FactsView): readonly NotVerified[] {
  const routers = facts.of(frrFacts).filter((target) => completeFacts(target).peers?.length);
  if (routers.length === 0 || routers.some((target) => target.facts.peers?.some(({ role }) => role === 'transit')))
    return [];
  return [
    {
      source: 'frr',
      subject: 'the connection to the internet',
      reason: 'no peer has the role `transit`',
      remedy: 'list the providers in `roles.transit`',
      input: 'transit-role',
    },
  ];
}

/** Groups the names by reason, and shows at most five names for each. */
const groupByReason = <Reason>(gaps: readonly (readonly [name: string, reason: Reason | undefined])[]) =>
  [...Map.groupBy(gaps, ([, reason]) => reason)].flatMap(([reason, group]) => {
    const names = [...new Set(group.map(([name]) => name))];
    const rest = names.length > 5 ? ` and ${names.length - 5} more` : '';
    return reason === undefined ? [] : { reason, names: names.slice(0, 5).join(', ') + rest };
  });

export function routersNotVerified(facts: FactsView, hasSeen: HasSeen): readonly NotVerified[] {
  const routers = facts.of(frrFacts).filter(({ up }) => up);
  const forwarding = groupByReason(
    routers.map(({ facts: router, target }) => {
      const readings = routedFamilies(router, target, hasSeen).map((family) =>
        router.forwarding?.find(({ afi }) => afi === family),
      );
      return [
        target,
        readings.flatMap((reading) => (reading?.isOn === undefined ? reading?.text || 'zebra was not read' : []))[0],
      ];
    }),
  );
  const prefixes = groupByReason(
    routers.map(({ facts: { advertisements }, target }) => [target, advertisements?.find(({ error }) => error)?.error]),
  );
  return [
    ...forwarding.map(({ names, reason }) => ({
      source: 'frr',
      subject: `IP forwarding on ${names}`,
      reason,
      remedy: 'let the collector `forwarding` send `show ip forwarding` and `show ipv6 forwarding` to zebra',
      input: 'ip-forwarding' as const,
    })),
    ...prefixes.map(({ names, reason }) => ({
      source: 'frr',
      subject: `the prefixes advertised by ${names}, except those of the key \`prefixes\``,
      reason,
      remedy: 'list the important ones in `prefixes`',
      input: 'advertised-prefixes' as const,
    })),
  ];
}

const doubts: Readonly<Record<Doubt, readonly [reason: string, remedy: string]>> = {
  hidden: ['not all instances of the network can be read', 'let rackwatch read the instances of all projects'],
  outside: ['a device that is no instance may have the address', 'test the service with a probe; this line stays'],
  silent: [
    'a running instance of the network does not report its addresses',
    'start its agent, or set the address in its device',
  ],
  stopped: ['a stopped instance may get the address when it starts', 'set the address in the device of the instance'],
};

export function targetsNotVerified(facts: FactsView, hasSeen: HasSeen): readonly NotVerified[] {
  const gaps = listListeners(facts).flatMap((listener) =>
    listener.targets
      .filter(({ instances }) => instances.length === 0)
      .map(({ address }) => [listener.address, doubtAbout(facts, listener, address, hasSeen)] as const),
  );
  return groupByReason(gaps).map(({ names, reason: doubt }) => {
    const [reason, remedy] = doubts[doubt];
    const source = facts.of(lxdFacts)[0]?.source ?? lxdFacts.source;
    return {
      source,
      subject: `the targets of the forwards and load balancers at ${names}`,
      reason,
      remedy,
      input: 'forward-targets',
    };
  });
}
