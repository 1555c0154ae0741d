import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { isInService } from './instances.ts';

/* The keys below `user.rackwatch.` of an instance. Tenants can set them, so only the findings of their own instance depend on them. */

export const MAY_STOP = 'may_stop';

/** The value of a key, in any case. */
export const exceptionOf = ({ exceptions }: InstanceFacts, key: string): string | undefined =>
  exceptions?.findLast(([own]) => own.toLowerCase() === key.toLowerCase())?.[1];

/** Reads the words that LXD accepts for a boolean. Undefined for other values. */
export function parseSwitch(value = ''): boolean | undefined {
  if (/^(true|yes|on|1)$/i.test(value)) return true;
  return /^(false|no|off|0)$/i.test(value) ? false : undefined;
}

/** `0` could also be meant as a threshold. */
export const meansOff = (value: string | undefined): boolean => value !== '0' && parseSwitch(value) === false;

export const switchesOff = (instance: InstanceFacts, fault: string): boolean => meansOff(exceptionOf(instance, fault));

/** Whether the instance is stopped or paused, and its keys allow that. `may_stop` does not cover a start that fails. */
export function isAllowedToStop(instance: InstanceFacts): boolean {
  const { exceptions, hangingStart, startError, state } = instance;
  if (!exceptions || isRunning(instance) || state === 'error') return false;
  if (switchesOff(instance, 'InstanceDown')) return true;
  if (startError !== undefined || hangingStart) return false;
  if (parseSwitch(exceptionOf(instance, MAY_STOP))) return true;
  return !isInService(instance) && switchesOff(instance, 'InstanceEndedByItself');
}
