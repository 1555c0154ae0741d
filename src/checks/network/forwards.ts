import { instanceName } from '../../model/instances/index-of-instances.ts';
import type { Listener } from '../../model/network/listeners.ts';
import { doubtAbout, formerHolders, listListeners } from '../../model/network/listeners.ts';
import { listProbes } from '../../model/probes/probes.ts';
import { mappingsOf } from '../../model/probes/published.ts';
import { thingId } from '../../model/things.ts';
import type { CheckContext } from '../framework/check.ts';
import type { FaultDefinition } from '../framework/definition.ts';
import { defineFault } from '../framework/definition.ts';
import { ifItLasts } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { enumerate, memberSuffix } from '../framework/finding.ts';
import { STATE_DELAY_SECONDS } from '../instances/addresses.ts';

const forwardTargetMissing = defineFault({
  name: 'ForwardTargetMissing',
  action: 'Correct the target of the NAME',
  inputs: ['forward-targets'],
  delays: [ifItLasts(STATE_DELAY_SECONDS)],
  check: {
    part: 'network',
    find(context) {
      const answering = listAnsweringTargets(context);
      return listListeners(context.facts).flatMap((listener) => checkTargets(listener, answering, context));
    },
  },
  alert: {
    group: 'lxd',
    component: 'network',
    severity: 'warning',
    for: ['7m', 'the addresses of an instance are read every five minutes'],
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

const keyOf = ({ member, network }: Listener, address: string): string =>
  `${network.project}/${network.name} ${member} ${address}`;

/**
 * The targets without an instance behind a port whose probe passes. No interface shows an address for which a program
 * only answers ARP, as MetalLB does. If the port also leads to an instance, the probe proves nothing about the others.
 */
function listAnsweringTargets(context: CheckContext): ReadonlySet<string> {
  const answering = new Set<string>();
  for (const { condition, port, publication } of listProbes(context)) {
    if (condition !== 'passes' || !publication?.listener) continue;
    const mappings = mappingsOf(publication, port);
    if (mappings.some(({ instances }) => instances.length > 0)) continue;
    for (const { address = '' } of mappings) answering.add(keyOf(publication.listener, address));
  }
  return answering;
}

function checkTargets(
  listener: Listener,
  answering: ReadonlySet<string>,
  { facts, hasSeen, previousFindings = [] }: CheckContext,
): readonly Fault[] {
  const { kind, member, network, targets, thing } = listener;
  const holdersOf = (address: string) => formerHolders(facts, listener, address, hasSeen) ?? [];
  const unheld = new Set(targets.flatMap(({ address, instances }) => (instances.length === 0 ? address : [])));
  const items = [...unheld].filter((address) => {
    if (answering.has(keyOf(listener, address))) return false;
    const doubt = doubtAbout(facts, listener, address, hasSeen);
    // The stop of an instance does not repair a target.
    const isConfirmed = previousFindings.some(
      (one) => one.thing === thing.id && !one.isUnconfirmed && one.items?.includes(address),
    );
    return !doubt || (doubt === 'stopped' && isConfirmed);
  });
  if (items.length === 0) return [];
  const byPort = Map.groupBy(targets, ({ ports }) => `${ports?.protocol} ${ports?.listen}`);
  const hasDeadPort = [...byPort.values()].some((ofPort) => ofPort.every(({ address }) => items.includes(address)));
  const name = `${kind} ${listener.address} of ${network.project}/${network.name}${memberSuffix(member)}`;
  return [
    {
      state: hasDeadPort ? 'broken' : 'degraded',
      thing,
      name,
      items,
      text: `the ${name} leads to ${enumerate(items)}, which no instance has${member ? ' there' : ''}`,
      plural: 'forwards and load balancers have a target that no instance has',
      details: items.flatMap((address) => describeHolders(listener, address, holdersOf(address))),
      dependsOn: member === undefined ? [] : [thingId('server', member)],
    },
  ];
}

function describeHolders(
  { targets }: Listener,
  address: string,
  former: ReturnType<typeof formerHolders> = [],
): readonly string[] {
  const elsewhere = targets.find((target) => target.address === address)?.elsewhere ?? [];
  if (elsewhere.length > 0) return elsewhere.map((one) => `${instanceName(one)} has ${address} on ${one.member}.`);
  return former.map(
    ({ instance, nic }) =>
      `${instanceName(instance)} had ${address}, and now has ${enumerate(nic.addresses) || 'no address'}.`,
  );
}

export const forwardFaults: readonly FaultDefinition[] = [forwardTargetMissing];
