import type { FactsView } from '../../engine/insight.ts';
import { type CephPoolFacts, cephFacts } from '../../sources/ceph/facts.ts';
import { changeFacts, changeTargets } from '../changed-facts.ts';
import { oncePerView } from '../once-per-view.ts';
import { copiesOf, mayHoldData } from '../storage/ceph-layout.ts';

/**
 * Without a key for Ceph's monitors, the failure domain of a pool can be unknown. This then returns two variants of the
 * facts, for `host` and `osd`. Larger domains need no variant, because a host failure never affects more copies there.
 */
const possibleFacts = oncePerView((facts): readonly FactsView[] => {
  const isKnown = facts.of(cephFacts).every(({ facts: { pools = [] } }) => !pools.some(hasUnknownDomain));
  return isKnown ? [facts] : ['host', 'osd'].map((domain) => withDomain(facts, domain));
});

/**
 * Calls `derive` for each possible failure domain, and returns only the results on which all calls agree.
 * @param keyOf returns the values that must agree. The other values come from the result for `host`, which is the more
 * pessimistic one.
 */
export function deriveForDomains<T>(
  facts: FactsView,
  derive: (facts: FactsView) => readonly T[],
  keyOf: (result: T) => string,
): readonly T[] {
  const [firstResults = [], ...otherResults] = possibleFacts(facts).map(derive);
  const keySets = otherResults.map((results) => new Set(results.map(keyOf)));
  return firstResults.filter((result) => keySets.every((keys) => keys.has(keyOf(result))));
}

/** False for a known CRUSH rule without a failure domain: such a rule is unusual, so no domain is assumed. */
const hasUnknownDomain = ({ failureDomain, rule }: CephPoolFacts): boolean =>
  failureDomain === undefined && rule === undefined;

const withDomain = (facts: FactsView, failureDomain: string): FactsView =>
  changeTargets(facts, cephFacts, (target) =>
    changeFacts(target, ({ osds = [], pools }) => {
      // With fewer hosts than copies, the impact of losing a host is unknown.
      const hasEnoughHosts = (pool: CephPoolFacts) => {
        const hosts = new Set(osds.filter((osd) => mayHoldData(pool, osd)).map(({ member }) => member));
        hosts.delete('');
        return hosts.size >= (copiesOf(pool)?.size ?? 0);
      };
      const needsDomain = (pool: CephPoolFacts) => hasUnknownDomain(pool) && hasEnoughHosts(pool);
      return pools ? { pools: pools.map((pool) => (needsDomain(pool) ? { ...pool, failureDomain } : pool)) } : {};
    }),
  );
