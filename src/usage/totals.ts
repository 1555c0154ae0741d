import type { FactsView } from '../engine/insight.ts';
import { sum } from '../engine/lists.ts';
import { instanceName, knownInstances } from '../model/instances/index-of-instances.ts';
import { knownList } from '../model/known-list.ts';
import { hostSizes } from '../model/members/hosts.ts';
import { hostsByMember, membersByName, powerByMember } from '../model/members/index-of-members.ts';
import { networkProjectLookup } from '../model/network/index-of-networks.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import { switchFacts } from '../sources/switch/facts.ts';
import { type Measure, PARTIAL, serviceSources, WHOLE } from './measures.ts';
import type { Recording } from './recording.ts';

interface CurrentValues {
  now(measure: Measure, id: string): number | undefined;
  /** The ids that have or recently had a value. */
  ids(measure: Measure): Iterable<string>;
}

/** Derives the values of the whole cluster and of its networks from those of all targets. */
export function recordTotals(facts: FactsView, usage: CurrentValues, recording: Recording): void {
  const record = (
    total: Measure,
    measure: Measure,
    ids: readonly string[],
    combine: (values: readonly number[]) => number = sum,
  ) => {
    const values = ids.flatMap((id) => usage.now(measure, id) ?? []);
    if (values.length > 0) recording.gauge(total, values.length < ids.length ? PARTIAL : WHOLE, combine(values));
  };
  const hosts = hostSizes(facts);
  const members = [...new Set([...membersByName(facts).keys(), ...hosts.keys()])];
  const busy = members.filter((member) => usage.now('serverCpu', member) !== undefined);
  const cpus = busy.map((member) => hosts.get(member)?.cpus ?? 0);
  record('totalCpu', 'serverCpu', members, (ratios) => sum(ratios.map((r, i) => r * (cpus[i] ?? 0))) / sum(cpus));
  record('totalMemory', 'serverMemory', members);
  record('totalPower', 'serverPower', [...new Set([...members, ...usage.ids('serverPower')])]);
  const running = [...usage.ids('serverTemperature')].filter((member) => powerByMember(facts).get(member) !== false);
  record('totalTemperature', 'serverTemperature', running, (all) => Math.max(...all));
  const { ids, receive, send } = findWan(facts, members);
  record('wanReceive', receive, ids);
  record('wanSend', send, ids);
  for (const source of serviceSources) {
    const targets = new Set(facts.reachability({ source }).map(({ target }) => `${source}/${target}`));
    const counting = [...usage.ids('serviceRequests')].filter((id) => targets.has(id));
    record(`${source}Requests`, 'serviceRequests', counting);
  }
  recordNetworks(facts, usage, recording);
}

/** The switch ports with the role `wan`, which the provider counts, or else the links of the members with this role. */
function findWan(facts: FactsView, members: readonly string[]) {
  const ports = facts.of(switchFacts).flatMap(({ facts: { lagPorts = [], ports: all = [] }, target }) => {
    const wan = all.filter(({ role }) => role === 'wan').map(({ ifName }) => ifName);
    const isInWanBundle = (port: string) => lagPorts.some((leg) => leg.ifName === port && wan.includes(leg.bundle));
    return wan.filter((port) => !isInWanBundle(port)).map((port) => `${target}/${port}`);
  });
  if (ports.length > 0) return { ids: ports, receive: 'portReceive', send: 'portSend' } as const;
  const links = (knownList(facts, lxdFacts, 'links') ?? []).filter(({ role }) => role === 'wan');
  const unread = members.filter((member) => !hostsByMember(facts).has(member));
  const ids = [...links.map(({ device, member }) => `${member}/${device}`), ...unread];
  return { ids, receive: 'linkReceive', send: 'linkSend' } as const;
}

/** Guests name their interfaces themselves, so only instances with a single network can be assigned to it. */
function recordNetworks(facts: FactsView, usage: CurrentValues, recording: Recording): void {
  const projectOf = networkProjectLookup(facts);
  const traffic = new Map<string, { receive: number; send: number }>();
  for (const instance of knownInstances(facts) ?? []) {
    const network = instance.nics.length === 1 ? instance.nics[0]?.network : undefined;
    const id = instanceName(instance);
    const [receive, send] = [usage.now('instanceReceive', id), usage.now('instanceSend', id)];
    if (network === undefined || receive === undefined || send === undefined) continue;
    const key = `${projectOf(instance.project, network)}/${network}`;
    const earlier = traffic.get(key);
    traffic.set(key, { receive: receive + (earlier?.receive ?? 0), send: send + (earlier?.send ?? 0) });
  }
  for (const [id, { receive, send }] of traffic) {
    recording.gauge('networkReceive', id, receive);
    recording.gauge('networkSend', id, send);
  }
}
