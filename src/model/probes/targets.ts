import { bracketIPv6 } from '../../engine/brackets.ts';
import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts, type NetworkFacts, type PortRange } from '../../sources/lxd/facts.ts';
import {
  MAX_PROBES,
  matchesWildcard,
  type ProbeSelection,
  type ProbeTarget,
  type Protocol,
  probesFacts,
} from '../../sources/probes/facts.ts';
import { knownInstances, lacksDevices } from '../instances/index-of-instances.ts';
import { isIdle } from '../instances/instances.ts';
import { completeList, knownList } from '../known-list.ts';
import { areListenersKnown } from '../network/index-of-networks.ts';
import { projectsWithoutAddress } from '../network/listeners.ts';
import { isGatewayOf } from '../network/segments.ts';
import { oncePerView } from '../once-per-view.ts';
import { canonicalAddress, contains, parsePrefix } from '../routing/prefix.ts';
import { partOf, thingId } from '../things.ts';
import { instanceThing } from '../things-of-facts.ts';
import type { PortMapping, Publication } from './published.ts';
import {
  addressesOfServer,
  isRoutable,
  knowsPublications,
  listPublications,
  mappingsOf,
  targetPortOf,
} from './published.ts';

const protocols: Readonly<Record<number, Protocol>> = { 80: 'http', 8080: 'http', 443: 'https', 8443: 'https' };

/** These servers block a client that connects and leaves, or stall while they wait for it. */
const sensitiveServices: readonly (readonly [name: string, ...PortRange])[] = [
  ['ssh', 22, 22],
  ['ssh', 2222, 2222],
  ['BGP', 179, 179],
  ['MySQL', 3306, 3307],
  ['MySQL', 33060, 33062],
  ['VNC', 5900, 5909],
  ['the control port of NSD or unbound', 8952, 8953],
];

const MAX_PORTS_OF_RANGE = 10;

/** A published port, or an address whose ports are unknown. */
export interface Candidate {
  readonly publication: Publication;
  readonly name: string;
  readonly target?: ProbeTarget;
  /** Why the candidate gets no derived probe. */
  readonly obstacle?: string | undefined;
  /** A configured probe would be useful. */
  readonly needsProbe?: boolean;
  readonly isExcluded?: true;
}

const firstPorts = (ranges: readonly PortRange[]): readonly number[] =>
  ranges
    .slice(0, MAX_PROBES)
    .flatMap(([first, last]) =>
      Array.from({ length: Math.min(MAX_PORTS_OF_RANGE, last - first + 1) }, (_, index) => first + index),
    )
    .filter((port) => port > 0 && port <= 65_535);

/**
 * The ports on which instances listen, according to the forwards, load balancers and proxy devices that lead to them.
 */
const servedPorts = oncePerView((facts) => {
  const served = new Map<InstanceFacts, number[]>();
  for (const { instances, ports } of listPublications(facts).flatMap(({ mappings }) => mappings))
    for (const instance of instances) served.getOrInsert(instance, []).push(...firstPorts(ports?.target ?? []));
  return served;
});

/** The last results by owner. Includes the stored ports, because there are no results yet after a restart. */
const lastResults = oncePerView((facts) => {
  const stored = knownList(facts, probesFacts, 'answeredPorts')?.map((port) => ({ ...port, hasAnswered: true }));
  return Map.groupBy([...(knownList(facts, probesFacts, 'results') ?? []), ...(stored ?? [])], ({ owner }) => owner);
});

/**
 * The ports to probe. A forward's default target receives all ports, so the known ports of its instance are used. While
 * the instance is stopped or has another address, the previous probes are kept.
 */
function portsOf(facts: FactsView, { id, kind, mappings }: Publication): readonly number[] {
  const ofMapping = ({ instances, ports }: PortMapping) => {
    if (ports || kind !== 'forward') return firstPorts(ports?.listen ?? []);
    if (instances.length === 0)
      return (
        lastResults(facts)
          .get(id)
          ?.map(({ port }) => port) ?? []
      );
    return instances.flatMap((instance) => servedPorts(facts).get(instance) ?? []);
  };
  return [...new Set(mappings.flatMap(ofMapping))].slice(0, MAX_PROBES + 1);
}

function describePort(facts: FactsView, publication: Publication, port: number): Candidate {
  const { address: host, id: owner, isProxied = false, kind } = publication;
  const mappings = mappingsOf(publication, port);
  const targetPorts = mappings.map((mapping) => targetPortOf(mapping, port));
  const [protocol = 'tcp', other] = new Set(targetPorts.map((targetPort) => protocols[targetPort] ?? 'tcp'));
  const name = `${bracketIPv6(host)}:${port}`;
  const candidate = {
    publication,
    name,
    target: { name, protocol: other ? 'tcp' : protocol, host, port, owner, isProxied },
  } as const;
  const [service] =
    sensitiveServices.find(([, first, last]) =>
      [port, ...targetPorts].some((number) => number >= first && number <= last),
    ) ?? [];
  if (service) return { ...candidate, obstacle: `${service} does not tolerate empty connections` };
  if (host === '0.0.0.0' || host === '::')
    return { ...candidate, obstacle: 'its server reports no address: set core.https_address', needsProbe: true };
  if (!isRoutable(host)) return { ...candidate, obstacle: 'it is a local address' };
  const isClosed = kind === 'proxy device' && mappings.every(({ instances }) => instances.every(isIdle));
  if (isClosed) return { ...candidate, obstacle: 'its instance is stopped' };
  if (!isProxied || listensOnItsServer(facts, publication, name)) return candidate;
  return {
    ...candidate,
    obstacle: 'it is no known address of its server: add the interface to links',
    needsProbe: true,
  };
}

/**
 * LXD accepts any address for a proxy device without `nat`. A port that has answered keeps its probe if the server loses
 * the address, because that is an outage.
 */
export function listensOnItsServer(facts: FactsView, { address, id, mappings }: Publication, name: string): boolean {
  const instances = mappings.flatMap((mapping) => mapping.instances);
  if (instances.some(({ member }) => addressesOfServer(facts, member).includes(address))) return true;
  const bridges = (knownList(facts, lxdFacts, 'networks') ?? []).filter(({ kind }) => kind === 'bridge');
  if (bridges.some((bridge) => isGatewayOf(bridge, address))) return true;
  return (lastResults(facts).get(id) ?? []).some((result) => result.name === name && result.hasAnswered);
}

type NamedAddress = { readonly name: string; readonly publication: Pick<Publication, 'address'> };

/** @param pattern an entry of `exclude_targets` */
export function matchesTarget(pattern: string, { name, publication: { address } }: NamedAddress): boolean {
  const text = pattern
    .toLowerCase()
    .replace(/^\[(.+)\]/, (_, inner: string) => `[${canonicalAddress(inner) ?? inner}]`);
  // An IPv6 address can end like a port.
  const spellings = text.startsWith('*:') ? [name] : [name, address, bracketIPv6(address)];
  return (
    spellings.some((spelling) => matchesWildcard(text, spelling)) || contains(parsePrefix(text), parsePrefix(address))
  );
}

/**
 * A stopped instance has no address, so a target without an instance may belong to any stopped instance on its network.
 */
function isOfProject(facts: FactsView, pattern: string, { id, listener, mappings, projects }: Publication): boolean {
  const isInDoubt = listener && !lastResults(facts).has(id) && mappings.some(({ instances }) => instances.length === 0);
  const others = isInDoubt ? projectsWithoutAddress(facts, listener) : [];
  return [...projects, ...others].some((project) => matchesWildcard(pattern, project));
}

const noSelection: ProbeSelection = { derived: false, exclude_projects: [], exclude_targets: [] };
export const selectionOf = (facts: FactsView): ProbeSelection =>
  facts.of(probesFacts).find((target) => target.facts.selection)?.facts.selection ?? noSelection;

/**
 * Everything that the cluster publishes. The publications take turns, so that one with many ports cannot use up the
 * probe limit.
 */
export const listCandidates = oncePerView((facts): readonly Candidate[] => {
  const { derived, exclude_projects, exclude_targets } = selectionOf(facts);
  const ranked = listPublications(facts).flatMap((publication) => {
    const ports = portsOf(facts, publication).map((port) => describePort(facts, publication, port));
    const unknown = { publication, name: publication.address, obstacle: 'its ports are unknown', needsProbe: true };
    const isExcluded = exclude_projects.some((pattern) => isOfProject(facts, pattern, publication));
    return (ports.length > 0 ? ports : [unknown]).map((candidate: Candidate, rank) => ({
      candidate,
      isExcluded,
      rank,
    }));
  });
  const unique = [...Map.groupBy(ranked, ({ candidate }) => candidate.name).values()].flatMap((same) =>
    same.slice(0, 1),
  );
  let count = 0;
  return unique
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ candidate, isExcluded }) => {
      if (isExcluded || exclude_targets.some((pattern) => matchesTarget(pattern, candidate)))
        return { ...candidate, obstacle: 'it is excluded', needsProbe: false, isExcluded: true };
      if (candidate.obstacle || (derived && ++count <= MAX_PROBES)) return candidate;
      const obstacle = derived ? `the limit of ${MAX_PROBES} derived probes is reached` : 'derived probes are off';
      return { ...candidate, obstacle, needsProbe: true };
    });
});

/**
 * The derived probes to run. Undefined if derived probes are off. Also undefined while LXD's lists are unknown: the
 * running probes then continue, and show whether clients are affected.
 * @param earlier probes to keep if the list that would contain their owner is unknown. Defaults to the running probes.
 */
export function probeTargets(
  facts: FactsView,
  earlier: readonly ProbeTarget[] = knownList(facts, probesFacts, 'results') ?? [],
): readonly ProbeTarget[] | undefined {
  if (!selectionOf(facts).derived || !knownInstances(facts) || !knownList(facts, lxdFacts, 'networks'))
    return undefined;
  const listed = listCandidates(facts).flatMap(({ obstacle, target }) => (!obstacle && target) || []);
  return knowsPublications(facts) ? listed : [...listed, ...unlistedTargets(facts, earlier)].slice(0, MAX_PROBES);
}

/** The common prefix of the ids of an instance's proxy devices. */
export const devicesOf = (instance: InstanceFacts): string => partOf(instanceThing(instance), '').id;

/**
 * The earlier probes to keep, because the list that would contain their forward, load balancer or instance is unknown.
 */
function unlistedTargets(facts: FactsView, earlier: readonly ProbeTarget[]): readonly ProbeTarget[] {
  const names = new Set(listCandidates(facts).map(({ name }) => name));
  const networks = knownList(facts, lxdFacts, 'networks') ?? [];
  const listenersOf = ({ name, project }: NetworkFacts) => thingId('listener', project, name, '');
  const instances = knownInstances(facts) ?? [];
  const unread = [
    ...networks.filter((network) => !areListenersKnown(network)).map(listenersOf),
    ...instances.filter(lacksDevices).map(devicesOf),
  ];
  const read = [
    ...networks.filter(areListenersKnown).map(listenersOf),
    ...instances.map(devicesOf),
    ...(completeList(facts, lxdFacts, 'networks') ? [thingId('listener', '')] : []),
    ...(completeList(facts, lxdFacts, 'instances') ? [thingId('instance', '')] : []),
  ];
  const isIn = (lists: readonly string[], owner: string) => lists.some((start) => owner.startsWith(start));
  const targets: ProbeTarget[] = [];
  for (const { host, isProxied = false, name, owner, port, protocol } of earlier)
    if (owner && !names.has(name) && (isIn(unread, owner) || !isIn(read, owner)))
      targets.push({ name, protocol, host, port, owner, isProxied });
  return targets;
}
