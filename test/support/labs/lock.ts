import type { Server } from 'node:net';
import { tryLock } from '../try-lock.ts';
import type { LabName } from './needs.ts';
import { usesIdleTime } from './priority.ts';

/** Labs whose daemons have fixed names, addresses and namespaces, so that only one test file can use them at a time. */
const exclusive: readonly LabName[] = [
  'lxd',
  'lxd13',
  'incus6',
  'incus7',
  'incus75',
  'incus ovn',
  'ceph',
  'ceph18',
  'ceph20',
  'ovn',
  'frr',
  'frr107',
  'bmc',
  'services',
  'snmp',
  'guest',
  'vm incus',
  'vm lxd',
];

/** Labs that many files use one after the other, so that the duration of the whole run depends on them. */
const bottlenecks: readonly LabName[] = ['lxd', 'ceph'];

/** Number of suites that run at a time, in addition to those of the bottlenecks. Most wait more than they compute. */
const SLOTS = 3;

/**
 * Waits until all these labs and a slot are free, and locks them together to avoid deadlocks. Suites of a bottleneck
 * need no slot.
 * @returns a function that unlocks them
 */
export async function lockLabs(labs: readonly LabName[]): Promise<() => void> {
  const wanted = exclusive.filter((lab) => labs.includes(lab));
  const needsSlot = !usesIdleTime() && !bottlenecks.some((lab) => labs.includes(lab));
  for (;;) {
    const locks = await Promise.all(wanted.map((lab) => tryLock(`lab-${lab}`)));
    if (!locks.includes(undefined) && needsSlot) locks.push(await tryLockSlot());
    const unlock = () => {
      for (const lock of locks) lock?.close();
    };
    if (!locks.includes(undefined)) return unlock;
    unlock();
    // Random, so that waiting processes do not retry at the same time. Suites with many labs retry more often, or
    // others would always take one of their labs first.
    const delayMs = (500 + Math.random() * 500) / Math.max(1, wanted.length) ** 2;
    await new Promise((resolve) => setTimeout(resolve, delayMs));
  }
}

async function tryLockSlot(): Promise<Server | undefined> {
  for (let slot = 0; slot < SLOTS; slot++) {
    const lock = await tryLock(`slot-${slot}`);
    if (lock) return lock;
  }
  return undefined;
}
