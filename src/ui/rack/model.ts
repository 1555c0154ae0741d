import type { FactsView } from '../../engine/insight.ts';
import { listAt } from '../../engine/list-at.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { hostsByMember, powerByMember } from '../../model/index-of-members.ts';
import type { ServerMembers } from '../../model/survival/server-members.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { findingsOf, type Verdict } from '../../verdict/verdict.ts';
import { formatValue } from '../format.ts';
import { indexLooks, lookOf, worstLook } from '../looks.ts';
import { buildCards } from './cards.ts';
import { hardwareItems } from './hardware-items.ts';
import type { Item, Rack, Server } from './item.ts';
import { memberItems } from './member-items.ts';
import { networkItems } from './network-items.ts';
import { createStateAdder } from './states.ts';
import { storageItems } from './storage-items.ts';

/** Builds the data of the rack diagram: one server with its items for each member, and cards for everything else. */
export function buildRack(facts: FactsView, verdict: Verdict, serverMembers: ServerMembers): Rack {
  const addState = createStateAdder(indexLooks(findingsOf(verdict)));
  const hardware = hardwareItems(facts);
  const placed = [...storageItems(facts), ...memberItems(facts), ...networkItems(facts, serverMembers)];
  const members = (viewCluster(facts).members ?? []).map(({ name }) => name);
  const names = [...new Set([...members, ...hardware.keys(), ...placed.map(({ member }) => member)])].filter(Boolean);
  const byMember = new Map<string, Item[]>();
  for (const { member, item } of placed) listAt(byMember, member).push(addState(item));
  return {
    servers: names
      .toSorted()
      .map((name) =>
        buildServer(name, facts, verdict, [...(hardware.get(name) ?? []).map(addState), ...(byMember.get(name) ?? [])]),
      ),
    cards: buildCards(facts, verdict, addState, byMember.get('') ?? []),
  };
}

function buildServer(name: string, facts: FactsView, verdict: Verdict, items: readonly Item[]): Server {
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
    items,
  };
}

const withoutSubject = (text: string, name: string): string =>
  text.startsWith(`${name} `) ? text.slice(name.length + 1) : text;
