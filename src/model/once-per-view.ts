import type { FactsView } from '../engine/insight.ts';

/** Memoizes a function of the facts. Each scrape has its own view, so the result is computed once per scrape. */
export function oncePerView<T>(derive: (facts: FactsView) => T): (facts: FactsView) => T {
  const cache = new WeakMap<FactsView, { readonly value: T }>();
  return (facts) => {
    const entry = cache.get(facts);
    if (entry) return entry.value;
    const value = derive(facts);
    cache.set(facts, { value });
    return value;
  };
}
