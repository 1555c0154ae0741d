import type { FactsView } from '../../engine/insight.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { currentList } from '../../model/known-list.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import type { Fault } from '../framework/finding.ts';

export const copyHints = [
  'A copy or a snapshot may have frozen it until that ends',
  'Copies or snapshots may have frozen them until these end',
] as const;

/** Only events show a pause, and the key may be allowed to read neither them nor the operations. */
export function describeFrozen(instance: InstanceFacts, facts: FactsView): Partial<Fault> {
  const name = instanceName(instance);
  if (instance.stopReason === 'pause')
    return {
      text: `${name} was paused, and is frozen`,
      plural: 'instances were paused',
    };
  const frozen = { text: `${name} is frozen`, plural: 'instances are frozen' };
  const copy = currentList(facts, lxdFacts, 'copyOperations').find((operation) => operation.instance === name);
  if (!copy) return { ...frozen, hint: copyHints[0] };
  const hint = `The operation "${copy.description}" has not ended`;
  return { ...frozen, hint, action: 'Wait for the operation to end' };
}
