import { instanceId } from '../../checks/ids.ts';
import type { FactsView } from '../../engine/insight.ts';
import { listAt } from '../../engine/list-at.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { hostsByMember, powerByMember } from '../../model/index-of-members.ts';
import type { ServerMembers } from '../../model/survival/server-members.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { findingsOf, type Verdict } from '../../verdict/verdict.ts';
import { formatValue } from '../format.ts';
import { indexLooks, lookOf, worstLook } from '../looks.ts';
import { buildCards } from './cards.ts';
import { hardwareItems } from './hardware-items.ts';
import type { Item, Rack, Server } from './item.ts';
import { memberItems } from './member-items.ts';
import { gatewayItems, ovnItems } from './network-items.ts';
import { createStateAdder } from './states.ts';
import { storageItems } from './storage-items.ts';

/** Builds the data of the rack diagram: one server with its items for each member, and cards for everything else. */
export function buildRack(facts: FactsView, verdict: Verdict, serverMembers: ServerMembers, selected = ''): Rack {
  const addState = createStateAdder(indexLooks(findingsOf(verdict)));
  const hardware = hardwareItems(facts);
  const { drawn, omitted } = selectInstances(facts, verdict, selected);
  const placed = [
    ...storageItems(facts),
    ...memberItems(facts, drawn),
    ...ovnItems(facts, serverMembers),
    ...gatewayItems(facts),
  ];
  const members = (viewCluster(facts).members ?? []).map(({ name }) => name);
  const names = [...new Set([...members, ...hardware.keys(), ...placed.map(({ member }) => member)])].filter(Boolean);
  const byMember = new Map<string, Item[]>();
  for (const { member, item } of placed) listAt(byMember, member).push(addState(item));
  return {
    servers: names.toSorted().map((name) => ({
      ...describeServer(name, facts, verdict),
      items: [...(hardware.get(name) ?? []).map(addState), ...(byMember.get(name) ?? [])],
      omittedInstances: omitted.get(name) ?? 0,
    })),
    cards: buildCards(facts, verdict, addState, byMember.get('') ?? []),
  };
}

const MAX_INSTANCES_PER_SERVER = 24;

/** The first instances of each server, those with a fault before others, and the one with the selected id. */
function selectInstances(facts: FactsView, verdict: Verdict, selected: string) {
  const { instances = [] } = viewCluster(facts);
  const things = new Set(findingsOf(verdict).flatMap(({ thing }) => (thing.startsWith('instance.') ? thing : [])));
  const faulty = things.size === 0 ? [] : instances.filter((instance) => things.has(instanceId(instance)));
  const wanted = instances.filter((instance) => selected.endsWith(instance.name) && selected === instanceId(instance));
  const drawn = new Set<InstanceFacts>();
  // By member: the number of its instances beyond the limit, which starts negative.
  const excess = new Map<string, number>();
  const first = new Set([...wanted, ...faulty]);
  const add = (instance: InstanceFacts) => {
    const count = (excess.get(instance.member) ?? -MAX_INSTANCES_PER_SERVER) + 1;
    excess.set(instance.member, count);
    if (count <= 0) drawn.add(instance);
  };
  for (const instance of first) add(instance);
  for (const instance of instances) if (!first.has(instance)) add(instance);
  return { drawn: [...drawn], omitted: new Map([...excess].filter(([, count]) => count > 0)) };
}

function describeServer(name: string, facts: FactsView, verdict: Verdict): Omit<Server, 'items' | 'omittedInstances'> {
  const ownFindings = verdict.parts
    .flatMap(({ findings }) => findings)
    .filter((finding) => finding.member === name && finding.state !== 'info');
  const { members, reachable } = viewCluster(facts);
  const member = members?.find((candidate) => candidate.name === name);
  const host = reachable.get(name) === false ? undefined : hostsByMember(facts).get(name);
  const powered = powerByMember(facts).get(name);
  const memberFinding = ownFindings.find(({ part }) => part === 'members');
  const memoryRatio =
    host?.memoryUsedBytes !== undefined && host.memoryTotalBytes > 0
      ? host.memoryUsedBytes / host.memoryTotalBytes
      : undefined;
  const bmc = facts.of(bmcFacts).find(({ facts: { member: bmcMember }, up }) => up && bmcMember === name)?.facts;
  const airCelsius = bmc?.airCelsius;
  return {
    name,
    state: worstLook(ownFindings.map(lookOf)),
    status: (memberFinding && withoutSubject(memberFinding.text, name)) ?? member?.status ?? 'not a member',
    powered,
    memoryRatio,
    loadPerCpu: host?.loadPerCpu,
    airCelsius,
    details: [
      ['Power', powered === undefined ? 'unknown' : powered ? 'on' : 'off'],
      ['Memory', memoryRatio === undefined ? 'unknown' : formatValue('ratio', memoryRatio)],
      ['CPUs', host ? String(host.cpus) : 'unknown'],
      ['Load per CPU', String(host?.loadPerCpu ?? 'unknown')],
      ['Air temperature', airCelsius === undefined ? 'unknown' : `${airCelsius} °C`],
      // Worst state of temperatures, voltages and fans.
      ['Sensors', bmc?.worstSensorState ?? 'unknown'],
    ],
  };
}

const withoutSubject = (text: string, name: string): string =>
  text.startsWith(`${name} `) ? text.slice(name.length + 1) : text;
