import { timing } from '../../model/timing.ts';
import type { CheckContext, CheckInput } from '../framework/check.ts';
import { type FindingId, findingKey } from '../framework/finding.ts';

/** Returns a test of whether a thing was already out of service for a reason other than this server. */
export function findEarlierFaults({ nowMs, previousFindings = [] }: Pick<CheckInput, 'nowMs' | 'previousFindings'>) {
  const earlier = new Map(
    previousFindings
      .filter(
        ({ isOutOfService, sinceMs, state }) =>
          isOutOfService && state !== 'unknown' && nowMs - sinceMs > timing.finding.effectLead,
      )
      .map((finding) => [finding.key, finding]),
  );
  return (id: FindingId, server: string): boolean => {
    const finding = earlier.get(findingKey(id));
    return finding !== undefined && !finding.isMaintenance && finding.cause?.thing !== server;
  };
}

/** The id of the thing that explained this check's last finding of the thing. */
export const previousCauseOf = (thing: string, { check, previousFindings = [] }: CheckContext): string | undefined =>
  previousFindings.find(({ key }) => key === findingKey({ check, thing }))?.cause?.thing;
