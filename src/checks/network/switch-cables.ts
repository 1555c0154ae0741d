import { type Cable, findCables } from '../../model/network/cables.ts';
import { partOf, thingId } from '../../model/things.ts';
import { portThing } from '../../model/things-of-facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import type { CheckContext } from '../framework/check.ts';
import { ifTwoSidesRepeat, type Side } from '../framework/conflicts.ts';
import { type Count, type Counter, countsOf, idOfCount } from '../framework/counts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { type Finding, labelSetsOf } from '../framework/finding.ts';
import { isCurrent } from '../framework/measured.ts';
import { hasFailedReads, unreadIf } from '../framework/missing-input.ts';
import { identifyPort } from './switch-ports.ts';

/** When a server dies or boots, one end of its cable is read before the other. */
function listEnds(finding: Finding): readonly Side[] {
  const [{ fault, member = '', switch: name = '' } = {}] = labelSetsOf(finding);
  if (fault !== 'one_end_down') return [];
  return [
    [switchFacts, name],
    [lxdFacts, member],
  ];
}

const switchCableWrong = defineFault({
  name: 'SwitchCableWrong',
  action: 'Check the cable and the description of NAME',
  stableText: 'port NAME has a wrong or faulty cable',
  delays: [ifTwoSidesRepeat(listEnds)],
  check: {
    part: 'network',
    find: ({ facts }) => findCables(facts).flatMap(findCableFault),
  },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'warning',
    for: ['5m', 'someone may be moving cables'],
    thingLabels: ['switch', 'ifName'],
    otherLabels: ['member', 'device', 'fault'],
    dashboard: ['rackwatch-switch', 'Cables to members'],
  },
});

/** Ignores a cable that is down only at the member's end, because LinkDown or BondLegLost reports that. */
function findCableFault({ device, faults, ifAlias, ifName, isUpAtMember, member, switch: target }: Cable): Fault[] {
  const port = `port ${ifName} of ${target}`;
  const memberEnd = device === '' ? member : `${device} of ${member}`;
  const text =
    (faults.wrong_port && `${port} leads to ${memberEnd}, but is described as "${ifAlias}"`) ||
    (faults.wrong_bundle && `${port} is not bundled with the other legs of its bond on ${member}`) ||
    (faults.one_end_down && isUpAtMember && `${port} has no link, but ${memberEnd} at its other end has one`);
  const labels = Object.entries(faults)
    .filter(([, isPresent]) => isPresent)
    .map(([fault]) => ({ switch: target, ifName, member, device, fault }));
  const dependsOn = faults.wrong_port || faults.wrong_bundle ? [] : [thingId('server', member)];
  return text ? [{ state: 'degraded', ...identifyPort(target, ifName), labels, text, dependsOn }] : [];
}

/** A neighbour that is gone keeps its count for an hour. */
const neighbors: Counter = {
  counts: 'value',
  windowMinutes: 60,
  isStored: true,
  read: ({ samples }, visit) =>
    samples('switch_neighbor_info', ['switch', 'ifName', 'protocol', 'neighbor', 'neighbor_port'], visit),
};

function findReplacedNeighbors({ counts }: CheckContext): readonly Fault[] {
  const all = countsOf(counts, neighbors);
  const portOf = ({ keys }: Count) => idOfCount(keys.slice(0, 3));
  const gone = all.filter((count) => !isCurrent(count));
  const connected = new Set(gone.length > 0 ? all.filter(isCurrent).map(portOf) : []);
  return gone
    .filter((count) => connected.has(portOf(count)))
    .map(({ keys: [target = '', ifName = '', protocol, neighbor = '', neighbor_port] }) => ({
      ...identifyPort(target, ifName),
      // A cable that is put back ends this fault, and begins one about the other neighbour.
      thing: partOf(portThing(target, ifName), neighbor),
      state: 'info',
      labels: { switch: target, ifName, protocol, neighbor, neighbor_port },
      text: `port ${ifName} of ${target} no longer leads to ${neighbor}, but to another device`,
    }));
}

const whilePortIsUnread = unreadIf((previous, context) => {
  const [{ ifName, switch: target } = {}] = labelSetsOf(previous);
  const ofPort = countsOf(context.counts, neighbors).filter(({ keys }) => keys[0] === target && keys[1] === ifName);
  return !ofPort.some(isCurrent) && hasFailedReads(context, switchFacts);
});

const switchNeighborChanged = defineFault({
  name: 'SwitchNeighborChanged',
  action: 'Check whether the cable at NAME was moved on purpose',
  stableText: 'NAME leads to another device',
  reportsPastEvents: true,
  metrics: ['switch_neighbor_info'],
  check: { part: 'network', counter: neighbors, lacksInput: whilePortIsUnread, find: findReplacedNeighbors },
  alert: {
    group: 'switch',
    component: 'switch',
    severity: 'info',
    for: ['5m', 'a starting server may first have another name'],
    thingLabels: ['switch', 'ifName', 'protocol', 'neighbor', 'neighbor_port'],
    dashboard: ['rackwatch-switch', 'Neighbours'],
  },
});

export const switchCableFaults: readonly FaultDefinition[] = [switchCableWrong, switchNeighborChanged];
