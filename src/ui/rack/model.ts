import type { FactsView } from '../../engine/insight.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { type HostMemory, hostMemories } from '../../model/members/host-memory.ts';
import { hostsByMember, powerByMember } from '../../model/members/index-of-members.ts';
import type { ServerMembers } from '../../model/redundancy/survival/server-members.ts';
import { thingOf } from '../../model/things.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { formatValue } from '../../usage/format.ts';
import { isFine } from '../../verdict/incidents/states/looks.ts';
import type { States } from '../../verdict/incidents/states/states.ts';
import type { Cluster } from '../context.ts';
import { buildCards } from './cards.ts';
import { hardwareItems } from './hardware-items.ts';
import type { Item, Rack, Server } from './item.ts';
import { withState } from './item.ts';
import { memberItems } from './member-items.ts';
import { gatewayItems, ovnItems } from './network-items.ts';
import { storageItems } from './storage-items.ts';

/** Builds the data of the rack diagram: one server with its items for each member, and cards for everything else. */
export function buildRack(
  { facts, states, verdict }: Pick<Cluster, 'facts' | 'states' | 'verdict'>,
  serverMembers: ServerMembers,
  selected = '',
): Rack {
  const hardware = hardwareItems(facts);
  const { drawn, omitted } = selectInstances(facts, states, selected);
  const placed = [
    ...storageItems(facts),
    ...memberItems(facts, drawn),
    ...ovnItems(facts, serverMembers),
    ...gatewayItems(facts),
  ];
  const members = (viewCluster(facts).members ?? []).map(({ name }) => name);
  const names = [...new Set([...members, ...hardware.keys(), ...placed.map(({ member }) => member)])].filter(Boolean);
  const byMember = new Map<string, Item[]>();
  for (const { member, item } of placed) byMember.getOrInsert(member, []).push(withState(states, item));
  return {
    servers: names.toSorted().map((name) => ({
      ...describeServer(name, facts, states),
      items: [...(hardware.get(name) ?? []).map((item) => withState(states, item)), ...(byMember.get(name) ?? [])],
      omittedInstances: omitted.get(name) ?? 0,
    })),
    cards: buildCards(facts, verdict, states, byMember.get('') ?? []),
  };
}

const MAX_INSTANCES_PER_SERVER = 24;

/** The first instances of each server, those with a fault before others, and the one with the selected id. */
function selectInstances(facts: FactsView, states: States, selected: string) {
  const { instances = [] } = viewCluster(facts);
  const faulty = states.hasFaults ? instances.filter((instance) => !isFine(states.of(instanceThing(instance)))) : [];
  const wanted = instances.filter(
    (instance) => selected.endsWith(instance.name) && selected === instanceThing(instance).id,
  );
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

function describeMemory(memory: HostMemory | undefined): string | undefined {
  if (memory?.usedBytes === undefined || memory.totalBytes === 0) return undefined;
  return `${memory.isUpperBound ? '≤ ' : ''}${formatValue('ratio', memory.usedBytes / memory.totalBytes)}`;
}

function describeServer(name: string, facts: FactsView, states: States): Omit<Server, 'items' | 'omittedInstances'> {
  const thing = thingOf('server', name);
  const { members, reachable } = viewCluster(facts);
  const member = members?.find((candidate) => candidate.name === name);
  const host = reachable.get(name) === false ? undefined : hostsByMember(facts).get(name);
  const powered = powerByMember(facts).get(name);
  const memberFinding = states.findingsOf(thing).find(({ part, state }) => part === 'members' && state !== 'info');
  const memory = describeMemory(hostMemories(facts).get(name));
  const bmc = facts.of(bmcFacts).find(({ facts: { member: bmcMember }, up }) => up && bmcMember === name)?.facts;
  const airCelsius = bmc?.airCelsius;
  return {
    name,
    state: states.of(thing),
    status:
      (memberFinding && withoutSubject(memberFinding.text, name)) ??
      (states.lostServers.includes(name) ? 'does not answer' : member?.status) ??
      (states.of(thing) === 'unknown' && !members ? 'not read' : 'not a member'),
    powered,
    memory,
    loadPerCpu: host?.loadPerCpu,
    airCelsius,
    details: [
      ['Power', powered === undefined ? 'unknown' : powered ? 'on' : 'off'],
      ['Memory', memory ?? 'unknown'],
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
