import type { FactsView } from '../../engine/insight.ts';
import { allInstances, instancesByName } from '../../model/instances/index-of-instances.ts';
import { isIdle } from '../../model/instances/instances.ts';
import type { CheckInput } from '../framework/check.ts';
import type { Finding } from '../framework/finding.ts';

/** False if a user has stopped or deleted the instance. @param name with its project */
export function mayBeInUse(facts: FactsView, name: string): boolean {
  const instance = instancesByName(facts).get(name);
  return instance ? !isIdle(instance) : !allInstances(facts);
}

export const isOfInstanceInUse = ({ subject }: Finding, { facts }: CheckInput): boolean =>
  mayBeInUse(facts, subject.keys.join('/'));
