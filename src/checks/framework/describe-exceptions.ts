import { MAY_STOP, meansOff, parseSwitch } from '../../model/instances/exceptions.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { faults } from '../index.ts';
import { parseThreshold } from '../instances/exceptions.ts';
import type { FaultDefinition } from './definition.ts';
import type { Limits } from './limit.ts';

/** A key below `user.rackwatch.` of an instance. `key` and `value` are foreign text. */
export interface Exception {
  readonly key: string;
  readonly value: string;
  /** `unreadable` and `void` keys have no effect. */
  readonly status: 'applies' | 'void' | 'unreadable';
  /** Its effect, or why it has none. */
  readonly text: string;
}

type Effect = Pick<Exception, 'status' | 'text'>;

const faultsByKey = new Map(faults.map((fault) => [fault.name.toLowerCase(), fault]));

export const describeExceptions = ({ exceptions = [] }: InstanceFacts, limits: Limits): readonly Exception[] =>
  exceptions.map(([key, value], index) => {
    const isRepeated = exceptions.slice(index + 1).some(([other]) => other.toLowerCase() === key.toLowerCase());
    const effect = isRepeated
      ? isVoid('a key in another case replaces it')
      : effectOf(key.toLowerCase(), value, limits);
    return { key: `user.rackwatch.${key}`, value, ...effect };
  });

const applies = (text: string): Effect => ({ status: 'applies', text });
const isVoid = (reason: string): Effect => ({ status: 'void', text: `no effect: ${reason}` });
const unreadable = (reason: string): Effect => ({ status: 'unreadable', text: `not understood: ${reason}` });

function effectOf(key: string, value: string, limits: Limits): Effect {
  if (key === MAY_STOP) {
    const mayStop = parseSwitch(value);
    if (mayStop === undefined) return unreadable('expected true or false');
    return mayStop ? applies('a stop is no fault') : isVoid('this is the default');
  }
  const fault = faultsByKey.get(key.replace(/\.for$/, ''));
  if (!fault) return unreadable(`expected ${MAY_STOP} or the name of a fault`);
  if (key.endsWith('.for')) return unreadable('only limits in the configuration can set a delay');
  // model/probes/probes.ts applies `ProbeFailing`.
  if (fault.name === 'ProbeFailing' || fault.allowsExceptions) return effectOnFault(fault, value, limits);
  return unreadable('an instance cannot change this fault');
}

function effectOnFault({ limit, name }: FaultDefinition, value: string, limits: Limits): Effect {
  if (meansOff(value))
    return applies(name === 'ProbeFailing' ? 'its ports may close, unless a probe is configured' : 'switched off');
  const threshold = limit && parseThreshold(value, limit);
  if (limit && threshold !== undefined) {
    const general = limits.of(limit);
    return threshold > general
      ? applies(`the threshold is ${threshold} instead of ${general}`)
      : isVoid(`a key can only raise the threshold of ${general}`);
  }
  if (parseSwitch(value)) return isVoid('this is the default');
  if (!limit) return unreadable('expected false');
  return unreadable(`expected false, or a number above 0${limit.kind === 'ratio' ? ' and up to 1' : ''}`);
}
