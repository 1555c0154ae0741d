import type { FactsView } from '../../engine/insight.ts';
import { STACK_MEMBER } from '../../model/inventories/switch-things.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import { thingId } from '../../model/things.ts';
import { switchFacts } from '../../sources/switch/facts.ts';
import type { Fault } from '../framework/finding.ts';

/** The id of the thing under which ExpectedMissing reports this switch of a stack. */
export const absenceFromStack = (target: string, unit: string | undefined): readonly string[] =>
  unit === undefined ? [] : [thingId('missing', 'switch', target, STACK_MEMBER, unit)];

export function describeStackMember({ name, target }: KnownThing, facts: FactsView): Partial<Fault> {
  const { stackMembers } = facts.of(switchFacts).find((stack) => stack.target === target)?.facts ?? {};
  const { state = 'removed' } = stackMembers?.find(({ unit }) => unit === name) ?? {};
  const hasLeft = ['provisioned', 'removed'].includes(state);
  return {
    name: `switch ${name} of ${target}`,
    text: `switch ${name} ${hasLeft ? `has left the stack ${target}` : `of the stack ${target} is not ready (${state})`}`,
    plural: 'switches are missing from their stack',
    isOutOfService: true,
  };
}
