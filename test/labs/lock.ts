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
  'ceph',
  'ceph18',
  'ceph20',
  'ovn',
  'frr',
  'frr107',
  'bmc',
  'services',
  'snmp',
];

/** Number of suites that run at a time, in addition to one that uses the LXD lab. Most of them wait more than they compute. */
export const SLOTS = 3;

/** Each scenario uses more than half a core, so three would leave no reserve on two cores. */
const SCENARIO_SLOTS = 2;

const isScenario = process.env.RACKWATCH_TEST_PROJECT === 'scenarios';

/**
 * Waits until all these labs and a slot are free, and locks them together to avoid deadlocks. Suites of the LXD lab need
 * no slot unless they are scenarios, because the duration of the whole run depends on them.
 * @returns a function that unlocks them
 */
export async function lockLabs(labs: readonly LabName[]): Promise<() => void> {
  const wanted = exclusive.filter((lab) => labs.includes(lab));
  const needsSlot = !usesIdleTime() && (isScenario || !labs.includes('lxd'));
  for (;;) {
    const locks = await Promise.all(wanted.map((lab) => tryLock(`lab-${lab}`)));
    if (!locks.includes(undefined) && needsSlot) locks.push(await tryLockSlot());
    const unlock = () => {
      for (const lock of locks) lock?.close();
    };
    if (!locks.includes(undefined)) return unlock;
    unlock();
    // Random delay, so that waiting processes do not retry at the same time.
    await new Promise((resolve) => setTimeout(resolve, 100 + Math.random() * 200));
  }
}

async function tryLockSlot(): Promise<Server | undefined> {
  for (let slot = 0; slot < (isScenario ? SCENARIO_SLOTS : SLOTS); slot++) {
    const lock = await tryLock(`slot-${slot}`);
    if (lock) return lock;
  }
  return undefined;
}
