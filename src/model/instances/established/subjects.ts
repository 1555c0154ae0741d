import type { FactsView } from '../../../engine/insight.ts';
import { type InstanceFacts, lxdFacts } from '../../../sources/lxd/facts.ts';
import { answeredPortName, probesFacts } from '../../../sources/probes/facts.ts';
import { isRunning } from '../../cluster-view.ts';
import { addressSlots, hasFamily, isFixed } from '../../inventories/address-things.ts';
import { mustAnswer } from '../../inventories/probe-things.ts';
import { completeList } from '../../known-list.ts';
import { listProbes, type PlacedProbe, type ProbeInput } from '../../probes/probes.ts';
import { knowsPublications, listPublications, mappingsOf, targetPortOf } from '../../probes/published.ts';
import { listCandidates } from '../../probes/targets.ts';
import { instanceName, instancesByName, knownInstances, lacksDevices } from '../index-of-instances.ts';
import { isIdle } from '../instances.ts';
import {
  addressKey,
  type Device,
  type Entry,
  hasJustPassed,
  instanceKey,
  portKey,
  type Subject,
} from './established.ts';

type AddressSlot = ReturnType<typeof addressSlots>[number];

export interface Circumstances extends ProbeInput {
  readonly nowMs: number;
  readonly entries: ReadonlyMap<string, Entry>;
  /** When a user last stopped the instance. */
  lastStopOf(instance: InstanceFacts): number | undefined;
  /** When the instance had last been stopped for so long that nothing was expected of it any more. */
  longStopOf(instance: InstanceFacts): number | undefined;
}

/**
 * Any stop restarts the hour that an instance, a port or an address needs to become established. Once it is established,
 * only a long stop resets it.
 */
function releaseOf(name: string, instance: InstanceFacts, { entries, lastStopOf, longStopOf }: Circumstances): number {
  const lastStop = entries.get(name)?.isEstablished ? undefined : lastStopOf(instance);
  return Math.max(longStopOf(instance) ?? Number.NEGATIVE_INFINITY, lastStop ?? Number.NEGATIVE_INFINITY);
}

const deviceOf = (instance: InstanceFacts, settings: string): Device | undefined =>
  isRunning(instance) ? { instance: instanceName(instance), startedAt: instance.lastUsedAt ?? 0, settings } : undefined;

/** Lists the instances, their derived ports, and their addresses that work or have an entry. */
export function listSubjects(circumstances: Circumstances): readonly Subject[] {
  const subjects: Subject[] = [];
  for (const instance of knownInstances(circumstances.facts) ?? []) {
    const instanceSubject = ofInstance(instance, circumstances);
    subjects.push(instanceSubject, ...ofAddresses(instance, instanceSubject, circumstances));
  }
  for (const probe of listProbes(circumstances)) if (probe.owner) subjects.push(ofPort(probe, circumstances));
  return subjects;
}

function ofInstance(instance: InstanceFacts, circumstances: Circumstances): Subject {
  const { entries, nowMs } = circumstances;
  const { isDormant, lastPowerRunning, lastUsedAt = Number.NEGATIVE_INFINITY, uuid } = instance;
  const name = instanceKey(instanceName(instance));
  const releasedAtMs = releaseOf(name, instance, circumstances);
  const common = { name, scope: uuid, releasedAtMs };
  // The instance list can be older than the stop event.
  const startMs = Math.max(1000 * lastUsedAt, releasedAtMs);
  if (isRunning(instance)) return { ...common, works: true, ageMs: nowMs - startMs };
  // An instance that is down when first seen also gets an entry. Otherwise it would look like an import at the next
  // read.
  const isFoundDown = !entries.has(name) && lastPowerRunning && !isDormant;
  return { ...common, works: isFoundDown || undefined, ageMs: 0 };
}

function ofAddresses(
  instance: InstanceFacts,
  instanceSubject: Subject,
  circumstances: Circumstances,
): readonly Subject[] {
  const { entries } = circumstances;
  const { configUnknown, reportsAddresses, uuid } = instance;
  const isUnread = configUnknown || (isRunning(instance) && !reportsAddresses);
  const ageMs = entries.has(instanceSubject.name) ? undefined : instanceSubject.ageMs;
  const subjects: Subject[] = [];
  for (const slot of addressSlots(instance)) {
    const name = addressKey(slot.name);
    const works = isUnread ? undefined : isRunning(instance) && hasFamily(slot.nic, slot.family);
    if (!works && !entries.has(name)) continue;
    const scope = uuid && [uuid, slot.nic.network, slot.nic.vlan].join();
    const device = deviceOfAddress(instance, slot, entries.get(name));
    subjects.push({ name, scope, works, ageMs, device, releasedAtMs: releaseOf(name, instance, circumstances) });
  }
  return subjects;
}

/** Most interfaces have neither setting, and need no stored device. */
function deviceOfAddress(instance: InstanceFacts, { family, nic }: AddressSlot, known?: Entry): Device | undefined {
  const settings = `${nic.nictype ?? ''}${isFixed(nic, family) ? '+fixed' : ''}`;
  return settings || known?.device ? deviceOf(instance, settings) : undefined;
}

function ofPort(probe: PlacedProbe, circumstances: Circumstances): Subject {
  const { entries, nowMs } = circumstances;
  const { failure, hasAnswered, instances } = probe;
  const name = portKey(answeredPortName(probe));
  // A load balancer's backends can be stopped one at a time, so its port is only reset once all of them are idle. If a
  // stop is a fault, the port stays expected.
  const isReleased =
    instances.length > 0 && (instances.every(isIdle) || (instances.length === 1 && instances.every(isRunning)));
  const releases = instances.map((instance) => releaseOf(name, instance, circumstances));
  const releasedAtMs = isReleased ? Math.min(...releases) : undefined;
  const common = { name, scope: undefined, device: deviceOfPort(probe), releasedAtMs };
  if (!entries.has(name)) return { ...common, works: hasAnswered, ageMs: Number.POSITIVE_INFINITY };
  const isInterrupted = failure && hasJustPassed(probe, nowMs);
  return { ...common, works: isInterrupted ? undefined : !failure, ageMs: undefined };
}

/** The uuid reveals a replacement that has the name and the port of a deleted instance. */
function deviceOfPort({ instances: [instance, other], port, publication }: PlacedProbe): Device | undefined {
  if (!instance || other || !publication) return undefined;
  const networks = instance.nics.map(({ network, vlan }) => [network, vlan]);
  const targets = mappingsOf(publication, port).map((mapping) => targetPortOf(mapping, port));
  return deviceOf(instance, [instance.uuid, networks, targets].join());
}

/**
 * Returns a test for entries that have no subject. The test is true if the instance, port or address may still exist.
 */
export function mayExist(facts: FactsView): (key: string) => boolean {
  const knowsInstances = completeList(facts, lxdFacts, 'instances') !== undefined;
  const knowsPorts = knowsPublications(facts) && completeList(facts, probesFacts, 'results') !== undefined;
  let ports: ReadonlySet<string> | undefined;
  return (key) => {
    if (key.startsWith(portKey(''))) {
      ports ??= new Set(listCandidates(facts).map(({ target }) => (target ? portKey(answeredPortName(target)) : '')));
      return !knowsPorts || ports.has(key);
    }
    const instance = instancesByName(facts).get(key.split(' ')[1] ?? '');
    return instance ? lacksDevices(instance) : !knowsInstances;
  };
}

/**
 * The running instances behind a probe or a published address. A port that is closed and need not answer doesn't count.
 */
export function listServing(input: ProbeInput & { readonly nowMs: number }): ReadonlySet<InstanceFacts> {
  const probes = listProbes(input);
  const probed = new Set(probes.flatMap(({ instances }) => instances));
  const published = listPublications(input.facts).flatMap(({ mappings }) =>
    mappings.flatMap((mapping) => mapping.instances),
  );
  const serving = new Set(published.filter((instance) => !probed.has(instance)));
  for (const probe of probes)
    for (const instance of probe.instances)
      if (mustAnswer(probe, input.hasSeen) || !isClosed(probe, input.nowMs)) serving.add(instance);
  return new Set([...serving].filter(isRunning));
}

/** A missing route or a connection timeout doesn't prove that the port is closed. */
const isClosed = (probe: PlacedProbe, nowMs: number): boolean =>
  probe.failure !== undefined &&
  (probe.failure.isRefused || probe.failure.step !== 'connect') &&
  !hasJustPassed(probe, nowMs);
