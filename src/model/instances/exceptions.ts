import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { isInService } from './instances.ts';

/*
 * The `user.rackwatch.*` keys of an instance. Tenants can set these keys, so they only affect the findings about that
 * instance.
 */

export const MAY_STOP = 'may_stop';

/** The value of a key. The key is case-insensitive. */
export const exceptionOf = ({ exceptions }: InstanceFacts, key: string): string | undefined =>
  exceptions?.findLast(([name]) => name.toLowerCase() === key.toLowerCase())?.[1];

/** Reads the words that LXD accepts for a boolean. Undefined for other values. */
export function parseSwitch(value = ''): boolean | undefined {
  if (/^(true|yes|on|1)$/i.test(value)) return true;
  return /^(false|no|off|0)$/i.test(value) ? false : undefined;
}

/** `0` doesn't count as off, because the user could mean it as a threshold. */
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
