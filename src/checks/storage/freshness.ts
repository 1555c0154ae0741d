import { isFresh } from '../../model/ceph-layout.ts';
import { type CephFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { type CheckInput, type Find, type FindOnTarget, forEachTarget, type TargetInput } from '../check.ts';
import { asConfirmed } from '../confirmation.ts';
import { undated } from '../evidence.ts';
import type { Fault } from '../finding.ts';

/** For faults that do not become unknown after `stale_after`. */
export const previousFaults = (name: string, { nowMs, previousFindings = [] }: CheckInput): readonly Fault[] =>
  previousFindings
    .filter(({ check, state }) => check === name && state !== 'unknown')
    .map((finding) => ({
      ...asConfirmed(undated(finding)),
      thing: finding.subject,
      oldEvidence: finding.oldEvidence ?? { readAtMs: nowMs, unread: [], isExpired: false },
    }));

/** For a check that also runs while the data from the Ceph managers is stale. */
export const evenIfStale = (find: FindOnTarget<CephFacts>): Find => forEachTarget(cephFacts, find, () => true);

/** For a check that needs fresh data. */
export const ifFresh = (find: FindOnTarget<CephFacts>): Find =>
  evenIfStale((ceph, input) => (isFresh(ceph) ? find(ceph, input) : faultsOfOutage(input)));

/** An outage of the storage blocks the managers. Their silence then shows that it lasts, so its faults do not expire. */
function faultsOfOutage(input: TargetInput): readonly Fault[] {
  const isOutage = input.previousFindings?.some((one) => one.part === 'storage' && asConfirmed(one).state === 'broken');
  return isOutage ? previousFaults(input.check, input) : [];
}
