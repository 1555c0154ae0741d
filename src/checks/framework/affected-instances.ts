import { instanceName } from '../../model/instances/index-of-instances.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import type { AffectedThing } from './finding.ts';

type Named = Parameters<typeof instanceThing>[0];

/** Each is a series of `rackwatch_finding_affects_info`. */
export const MAX_AFFECTED = 50;

export const toAffected = (instance: Named): AffectedThing => ({
  thing: instanceThing(instance).id,
  name: instanceName(instance),
});

/** The field `affects` for the fault of a service. These instances get the state of the fault. */
export const servedBy = (instances: readonly (Named | undefined)[]): readonly AffectedThing[] =>
  [...new Set(instances)]
    .filter((instance) => instance !== undefined)
    .slice(0, MAX_AFFECTED)
    .map(toAffected);
