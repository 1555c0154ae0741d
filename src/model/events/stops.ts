import type { FactsView } from '../../engine/insight.ts';
import type { InstanceStop } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { instancesByName } from '../instances/index-of-instances.ts';
import { byInstance, type InstanceRecord, markInstances, openRecords, type Present } from './instance-records.ts';

/** After a crash, an instance looks as if a user had stopped it. Only this record shows the difference. */
export type Stop = InstanceRecord & InstanceStop;

/** Adds new stops, and removes those whose instance has run since or is deleted. */
export function trackStops(known: readonly Stop[], added: readonly InstanceStop[], present: Present): readonly Stop[] {
  const { facts, nowMs } = present;
  const stops = byInstance(known, facts);
  for (const stop of added)
    stops.set(stop.instance, { ...stop, uuid: instancesByName(facts).get(stop.instance)?.uuid, noticedAtMs: nowMs });
  return openRecords(stops, known, present);
}

/**
 * Sets `stopReason`, and sets `lastPowerRunning` for stops during maintenance. The server itself only records that such
 * an instance should run again if the stop succeeds in time, and never during a restore.
 */
export const withStops = (facts: FactsView, stops: readonly Stop[]): FactsView =>
  markInstances(facts, stops, (instance, { atMs, reason }) => {
    const isFrozen = instance.state === 'frozen';
    if (isRunning(instance) || isFrozen !== (reason === 'pause')) return instance;
    return {
      ...instance,
      stopReason: reason,
      stoppedAtMs: atMs,
      lastPowerRunning: instance.lastPowerRunning || reason === 'maintenance',
    };
  });
