import { exceptionOf, isAllowedToStop, switchesOff } from '../../model/instances/exceptions.ts';
import { instanceName, instancesByName, knownInstances } from '../../model/instances/index-of-instances.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { type Check, type CheckContext, runCheck } from '../framework/check.ts';
import type { FaultDefinition } from '../framework/definition.ts';
import { type Finding, findingKey } from '../framework/finding.ts';
import type { Limit, Limits } from '../framework/limit.ts';

/** Undefined if the text is no value that `limits` would accept. */
export function parseThreshold(text: string | undefined, { kind }: Limit): number | undefined {
  const value = /^(\d+\.?\d*|\.\d+)$/.test(text ?? '') ? Number(text) : 0;
  return value > 0 && (kind !== 'ratio' || value <= 1) ? value : undefined;
}

const withExceptions = oncePerView((facts) => knownInstances(facts)?.filter(({ exceptions }) => exceptions) ?? []);

/** Runs a check. The findings that the keys of their instances excuse get `isSwitchedOff`, because preflight needs them. */
export function runWithExceptions(
  definition: FaultDefinition,
  check: Check,
  context: CheckContext,
): readonly Finding[] {
  const strict = runCheck(check, context);
  if (strict.length === 0 || !definition.allowsExceptions || withExceptions(context.facts).length === 0) return strict;
  const limits = loosen(definition, context);
  const loose = new Map(
    (limits ? runCheck(check, { ...context, limits }) : strict).map((one) => [findingKey(one), one]),
  );
  return strict.map((finding) => {
    const remaining = loose.get(findingKey(finding));
    return remaining && !isExcused(finding, context) ? remaining : { ...finding, isSwitchedOff: true };
  });
}

/** All thresholds of instances are upper ones. Undefined if no instance has a value for this fault. */
function loosen({ limit, name }: FaultDefinition, { facts, limits }: CheckContext): Limits | undefined {
  const own = new Map<string, number>();
  for (const instance of withExceptions(facts)) {
    const value = limit && parseThreshold(exceptionOf(instance, name), limit);
    if (value !== undefined) own.set(instanceName(instance), value);
  }
  if (own.size === 0) return undefined;
  const of: Limits['of'] = (asked, instance) =>
    Math.max(limits.of(asked), (asked === limit && instance && own.get(instanceName(instance))) || 0);
  return { ...limits, of };
}

function isExcused(finding: Finding, { facts }: CheckContext): boolean {
  const { keys, kind } = finding.subject;
  const instance =
    kind === 'instance' || kind === 'nic' ? instancesByName(facts).get(`${keys[0]}/${keys[1]}`) : undefined;
  if (!instance) return false;
  return finding.isOutOfService ? isExcusedStop(finding, instance) : switchesOff(instance, finding.check);
}

/** The loss of the last router or load balancer concerns others, and a stop for a maintenance explains its probes. */
function isExcusedStop({ brief, check, state }: Finding, instance: InstanceFacts): boolean {
  if (brief !== undefined || state !== 'broken') return false;
  return isAllowedToStop(instance) || switchesOff(instance, check);
}
