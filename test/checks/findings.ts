import type { DatedFinding } from '../../src/checks/framework/finding.ts';
import type { FaultName } from '../../src/engine/fault-names.ts';
import type { RedundancyRow, ServiceRow } from '../../src/model/redundancy/services/rows.ts';
import type { Thing, ThingKind } from '../../src/model/things.ts';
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

/** A row of a service that names no unit, and needs these things. */
export const rowNeeding = (row: RedundancyRow, ...needs: readonly Thing[]): ServiceRow => ({
  ...row,
  service: { of: { component: row.component }, units: [], needs },
});
