import type { FactsView } from '../engine/insight.ts';
import { type CephPoolFacts, cephFacts } from '../sources/ceph/facts.ts';
import { changeFacts, changeTargets } from './changed-facts.ts';
import { oncePerView } from './once-per-view.ts';
import { copiesOf, mayHold } from './redundancy/ceph-pools.ts';

/**
 * Without a monitor key, the failure domain of a pool can be unknown. Then there are two versions of the facts: one
 * assumes hosts as the domain, the other OSDs. With larger domains, the loss of a host never affects more copies.
 */
const possibleFacts = oncePerView((facts): readonly FactsView[] => {
  const isKnown = facts.of(cephFacts).every(({ facts: { pools = [] } }) => !pools.some(hasUnknownDomain));
  return isKnown ? [facts] : ['host', 'osd'].map((domain) => withDomain(facts, domain));
});

/**
 * Returns results that are equal for every possible failure domain.
 * @param keyOf the part of a result that must be equal; the rest is taken from the result for hosts, which is less
 * favourable
 */
export function deriveForDomains<T>(
  facts: FactsView,
  derive: (facts: FactsView) => readonly T[],
  keyOf: (result: T) => string,
): readonly T[] {
  const [first = [], ...others] = possibleFacts(facts).map(derive);
  const keySets = others.map((results) => new Set(results.map(keyOf)));
  return first.filter((result) => keySets.every((keys) => keys.has(keyOf(result))));
}

/** If the CRUSH rule is known but has no failure domain, it has an unusual form, and no domain is assumed. */
const hasUnknownDomain = ({ failureDomain, rule }: CephPoolFacts): boolean =>
  failureDomain === undefined && rule === undefined;

const withDomain = (facts: FactsView, failureDomain: string): FactsView =>
  changeTargets(facts, cephFacts, (target) =>
    changeFacts(target, ({ osds = [], pools }) => {
      // With fewer hosts than copies, the impact of losing a host is unknown.
      const hasEnoughHosts = (pool: CephPoolFacts) => {
        const hosts = new Set(osds.filter((osd) => mayHold(pool, osd)).map(({ member }) => member));
        hosts.delete('');
        return hosts.size >= (copiesOf(pool)?.size ?? 0);
      };
      const needsDomain = (pool: CephPoolFacts) => hasUnknownDomain(pool) && hasEnoughHosts(pool);
      return pools ? { pools: pools.map((pool) => (needsDomain(pool) ? { ...pool, failureDomain } : pool)) } : {};
    }),
  );
