import { isFresh } from '../../model/storage/ceph-layout.ts';
import { type CephFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { type Find, type FindOnTarget, forEachTarget } from '../framework/check.ts';
import { asConfirmed } from '../framework/confirmation.ts';
import { awaitedIf } from '../framework/missing-input.ts';

/** For a check that also runs while the data from the Ceph managers is stale. */
export const evenIfStale = (find: FindOnTarget<CephFacts>): Find => forEachTarget(cephFacts, find, () => true);

/** For a check that needs fresh data. Its `lacksInput` is `duringAnOutage`. */
export const ifFresh = (find: FindOnTarget<CephFacts>): Find =>
  evenIfStale((ceph, input) => (isFresh(ceph) ? find(ceph, input) : []));

/** An outage of the storage blocks the managers. Their silence then shows that it lasts, so its faults do not expire. */
export const duringAnOutage = awaitedIf(
  (_, { facts, previousFindings = [] }) =>
    facts.of(cephFacts).some((ceph) => !isFresh(ceph.facts)) &&
    previousFindings.some((one) => one.part === 'storage' && asConfirmed(one).state === 'broken'),
);
