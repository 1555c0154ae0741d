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
  /** When a user has last stopped the instance. */
  lastStopOf(instance: InstanceFacts): number | undefined;
  /** When a stop last became too long for its ports and addresses to stay expected. */
  longStopOf(instance: InstanceFacts): number | undefined;
}

/** Any stop restarts the hour that a port or an address needs, but only a long one ends what has lasted. */
function releaseOf(name: string, instance: InstanceFacts, { entries, lastStopOf, longStopOf }: Circumstances): number {
  const lastStop = entries.get(name)?.isEstablished ? undefined : lastStopOf(instance);
  return Math.max(longStopOf(instance) ?? Number.NEGATIVE_INFINITY, lastStop ?? Number.NEGATIVE_INFINITY);
}

const deviceOf = (instance: InstanceFacts, settings: string): Device | undefined =>
  isRunning(instance) ? { instance: instanceName(instance), startedAt: instance.lastUsedAt ?? 0, settings } : undefined;

/** All that works or has an entry. */
export function listSubjects(circumstances: Circumstances): readonly Subject[] {
  const subjects: Subject[] = [];
  for (const instance of knownInstances(circumstances.facts) ?? []) {
    const own = ofInstance(instance, circumstances);
    subjects.push(own, ...ofAddresses(instance, own, circumstances));
  }
  for (const probe of listProbes(circumstances)) if (probe.owner) subjects.push(ofPort(probe, circumstances));
  return subjects;
}

function ofInstance(instance: InstanceFacts, { entries, lastStopOf, nowMs }: Circumstances): Subject {
  const { isDormant, lastPowerRunning, lastUsedAt = Number.NEGATIVE_INFINITY, uuid } = instance;
  const name = instanceKey(instanceName(instance));
  const releasedAtMs = lastStopOf(instance);
  const common = { name, scope: uuid, releasedAtMs };
  // A list can be older than the event of a stop.
  const startMs = Math.max(1000 * lastUsedAt, releasedAtMs ?? Number.NEGATIVE_INFINITY);
  if (isRunning(instance)) return { ...common, works: true, ageMs: nowMs - startMs };
  // One that is first seen while it is down gets an entry too, or it would look like an import at the next read.
  const isFoundDown = !entries.has(name) && lastPowerRunning && !isDormant;
  return { ...common, works: isFoundDown || undefined, ageMs: 0 };
}

/** @param own the subject of the instance */
function ofAddresses(instance: InstanceFacts, own: Subject, circumstances: Circumstances): readonly Subject[] {
  const { entries } = circumstances;
  const { configUnknown, reportsAddresses, uuid } = instance;
  const isUnread = configUnknown || (isRunning(instance) && !reportsAddresses);
  const ageMs = entries.has(own.name) ? undefined : own.ageMs;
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
  // The backends of a load balancer can be stopped one after the other. While a stop is a fault, its port is one too.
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

/** Returns a test for the entries without a subject. It is true if their things still exist, or may. */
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

/** The running instances to which a probe or a published address leads, unless their ports are closed and may be. */
export function listServing(input: ProbeInput & { readonly nowMs: number }): ReadonlySet<InstanceFacts> {
  const probes = listProbes(input);
  const probed = new Set(probes.flatMap(({ instances }) => instances));
  const published = listPublications(input.facts).flatMap(({ mappings }) => mappings.flatMap((one) => one.instances));
  const serving = new Set(published.filter((instance) => !probed.has(instance)));
  for (const probe of probes)
    for (const instance of probe.instances)
      if (mustAnswer(probe, input.hasSeen) || !isClosed(probe, input.nowMs)) serving.add(instance);
  return new Set([...serving].filter(isRunning));
}

/** Without a route or an answer, the probe shows nothing about the port. */
const isClosed = (probe: PlacedProbe, nowMs: number): boolean =>
  probe.failure !== undefined &&
  (probe.failure.isRefused || probe.failure.step !== 'connect') &&
  !hasJustPassed(probe, nowMs);
