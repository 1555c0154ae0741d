import { isFresh } from '../../model/ceph-layout.ts';
import { type CephFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { type CheckInput, type Find, type FindOnTarget, forEachTarget } from '../check.ts';
import { asConfirmed } from '../confirmation.ts';
import type { DatedFinding, Fault } from '../finding.ts';

export const previousFaults = (name: string, { previousFindings = [] }: CheckInput): readonly Fault[] =>
  previousFindings.filter(({ check, state }) => check === name && state !== 'unknown').map(toFault);

function toFault({ acceptedUntilMs: _, cause: __, key: ___, isMaintenance: ____, ...finding }: DatedFinding): Fault {
  return { ...asConfirmed(finding), thing: finding.subject };
}

/** For a check that also runs while the data from the Ceph managers is stale. */
export const evenIfStale = (find: FindOnTarget<CephFacts>): Find => forEachTarget(cephFacts, find, () => true);

/**
 * For a check that needs fresh data. While the data is stale, the check repeats its previous faults, because the
 * outage itself can block the managers.
 */
export const ifFresh = (find: FindOnTarget<CephFacts>): Find =>
  evenIfStale((ceph, input) => (isFresh(ceph) ? find(ceph, input) : previousFaults(input.check, input)));
