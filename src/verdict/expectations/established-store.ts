import type { CheckInput } from '../../checks/framework/check.ts';
import type { ShiftTime } from '../../engine/clock.ts';
import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { type Memory, rememberNames } from '../../engine/memory.ts';
import { isRunning } from '../../model/cluster-view.ts';
import {
  advance,
  type Device,
  type Entry,
  establishedStore,
  instanceKey,
} from '../../model/instances/established/established.ts';
import { type Past, wasExpectedToRun, withExpectations } from '../../model/instances/established/stopped-instances.ts';
import { listServing, listSubjects, mayExist } from '../../model/instances/established/subjects.ts';
import { instanceName, instancesByName, knownInstances } from '../../model/instances/index-of-instances.ts';
import { hasHadAnyAddress } from '../../model/inventories/address-things.ts';
import { withDeclaredInstances } from '../../model/probes/declared.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { learnReminders, withReminders } from '../silences/planned-work/reminders.ts';
import type { PlannedWork } from '../silences/planned-work/work.ts';
import { StopMemory } from './stop-memory.ts';

const SERVING = 'serving_instance';
const LISTED = { kind: 'listed', name: 'instances' };
const DEVICE = 'device';

interface Observed {
  readonly facts: FactsView;
  readonly hasSeen: HasSeen;
  readonly nowMs: number;
}

/** Adds to the facts what is known about the past of the stopped instances. */
export function withEstablished(memory: Memory, observed: Observed, reportsUnexplained: boolean): FactsView {
  const { facts, nowMs } = observed;
  const past = { ...readPast(memory, observed), reportsUnexplained };
  const judged = withExpectations(withReminders(memory, facts, nowMs), past, nowMs);
  return withDeclaredInstances({ ...observed, facts: judged }, past.stoppedSince);
}

function readPast(memory: Memory, { facts, hasSeen }: Observed): Omit<Past, 'reportsUnexplained'> {
  const stops = new StopMemory(memory);
  let entries: ReadonlyMap<string, Entry> | undefined;
  return {
    stoppedSince: (instance: InstanceFacts) => stops.stoppedSince(instance),
    wasUnexplained: (instance: InstanceFacts) => stops.wasUnexplained(instance),
    isSuspended: (instance: InstanceFacts) => stops.isSuspended(instance),
    isFirstLook: !hasSeen({ ...establishedStore, ...LISTED }),
    entryOf(instance: InstanceFacts) {
      entries ??= readEntries(memory);
      return entries.get(instanceKey(instanceName(instance)));
    },
    hasServed: (instance: InstanceFacts) =>
      hasSeen({ ...establishedStore, kind: SERVING, name: instanceName(instance) }),
    hasHadAddress: (instance: InstanceFacts) => hasHadAnyAddress(facts, hasSeen, instance),
  };
}

/** Updates the entries after a read. */
export function learnEstablished(memory: Memory, observed: CheckInput, work: readonly PlannedWork[] = []): void {
  const { facts, hasSeen, nowMs } = observed;
  if (!knownInstances(facts)) return;
  const past = work.length > 0 ? readPast(memory, observed) : undefined;
  learnReminders(memory, observed, work, (instance) => past !== undefined && wasExpectedToRun(instance, past));
  rememberNames(memory, LISTED.kind, [LISTED.name]);
  const stops = new StopMemory(memory);
  stops.update(facts, nowMs);
  const lastStopOf = (instance: InstanceFacts) => stops.lastStopOf(instance, nowMs);
  const longStopOf = (instance: InstanceFacts) => stops.longStopOf(instance);
  const entries = readEntries(memory);
  const next = new Map<string, Entry>();
  for (const subject of listSubjects({ facts, hasSeen, nowMs, entries, lastStopOf, longStopOf })) {
    const entry = advance(entries.get(subject.name), subject, nowMs);
    if (entry) next.set(subject.name, entry);
  }
  const isKept = mayExist(facts);
  for (const [name, entry] of entries) if (!next.has(name) && isKept(name)) next.set(name, entry);
  writeEntries(memory, next);
  const isAwaited = (name: string) => {
    const instance = instancesByName(facts).get(name);
    return instance ? !isRunning(instance) && !stops.isStoppedForLong(instance, nowMs) : isKept(instanceKey(name));
  };
  const serving = Array.from(listServing(observed), instanceName);
  rememberNames(memory, SERVING, [...serving, ...[...memory.get(SERVING).keys()].filter(isAwaited)]);
}

/** After a step of the wall clock, stops and things that are not established yet keep their ages. */
export function shiftEstablished(memory: Memory, facts: FactsView, shiftTime: ShiftTime): void {
  new StopMemory(memory).followClock(facts, shiftTime);
  const shift = (entry: Entry): Entry =>
    entry.isEstablished || entry.sinceMs === undefined ? entry : { ...entry, sinceMs: shiftTime(entry.sinceMs) };
  writeEntries(memory, new Map([...readEntries(memory)].map(([name, entry]) => [name, shift(entry)])));
}

function readEntries(memory: Memory): ReadonlyMap<string, Entry> {
  const entries = new Map<string, Entry>();
  const devices = memory.get(DEVICE);
  for (const kind of [establishedStore.unproven, establishedStore.lasted])
    for (const [name, value] of memory.get(kind)) {
      const end = value.indexOf(' ');
      const sinceMs = end > 0 ? Number(value.slice(0, end)) : undefined;
      const device = parseDevice(devices.get(name));
      entries.set(name, {
        isEstablished: kind === establishedStore.lasted,
        sinceMs,
        scope: value.slice(end + 1),
        device,
      });
    }
  return entries;
}

function parseDevice(value: string | undefined): Device | undefined {
  if (value === undefined) return undefined;
  const [instance = '', startedAt, ...settings] = value.split(' ');
  return { instance, startedAt: Number(startedAt), settings: settings.join(' ') };
}

function writeEntries(memory: Memory, entries: ReadonlyMap<string, Entry>): void {
  const lasted = new Map<string, string>();
  const unproven = new Map<string, string>();
  const devices = new Map<string, string>();
  for (const [name, { device, isEstablished, scope, sinceMs = '' }] of entries) {
    (isEstablished ? lasted : unproven).set(name, `${sinceMs} ${scope}`);
    if (device) devices.set(name, `${device.instance} ${device.startedAt} ${device.settings}`);
  }
  memory.set(DEVICE, devices);
  memory.set(establishedStore.lasted, lasted);
  memory.set(establishedStore.unproven, unproven);
}
