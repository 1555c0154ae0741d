import type { DatedFinding } from '../../src/checks/finding.ts';
import type { FaultName } from '../../src/engine/fault-names.ts';
import type { ThingKind } from '../../src/model/things.ts';
import { thingOf } from '../../src/model/things.ts';
/** A degraded finding. No key of its thing may contain a dot. */
export function findingAbout(check: string, thing: string, more: Partial<DatedFinding> = {}): DatedFinding {
  const [kind, ...keys] = thing.split('.');
  return {
    ...{ check: check as FaultName, thing, subject: thingOf(kind as ThingKind, ...keys), key: `${check} ${thing}` },
    ...{ name: thing, text: thing, part: 'storage', state: 'degraded', sinceMs: 0 },
    ...more,
  };
}
