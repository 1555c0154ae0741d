import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import type { Verdict } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { targetsOf } from '../judging.ts';
import { type Cluster, createCluster, faults, observe } from './cluster.ts';
import { collectors } from './collectors.ts';
import { type Fault, pick } from './dice.ts';
import { anyKind, assess, describe, findingsOf, type Property } from './properties.ts';

interface Lost {
  readonly source: string;
  readonly collector: string;
}

const collectorOf = (source: string, fact: string): string =>
  (collectors as Readonly<Record<string, Readonly<Record<string, string>>>>)[source]?.[fact] ?? '';

export const allCollectors: readonly Lost[] = Object.entries(collectors).flatMap(([source, facts]) =>
  [...new Set(Object.values(facts))].map((collector) => ({ source, collector })),
);

const has = (source: string, collector: string, facts: object): boolean =>
  Object.keys(facts).some((fact) => collectorOf(source, fact) === collector);

/** Verdict after a collector has failed on all targets of its source. */
function assessWithout(observed: ObservedCluster, { collector, source }: Lost): Verdict {
  const remaining = (observed[source] ?? []).map((target) => ({
    ...target,
    facts: Object.fromEntries(Object.entries(target.facts).filter(([fact]) => collectorOf(source, fact) !== collector)),
  }));
  const failed = new Set(
    (observed[source] ?? []).flatMap(({ facts, target = source }) => (has(source, collector, facts) ? [target] : [])),
  );
  const targets = targetsOf(observed).map((target) =>
    target.source === source && failed.has(target.target) ? { ...target, failed: [collector] } : target,
  );
  return assess({ ...observed, [source]: remaining }, targets);
}

/** A failed collector must not cause findings about healthy things. */
export const missingIsNoFault =
  (lost: Lost): Property =>
  (value) =>
    findingsOf(assessWithout(observe(createCluster(anyKind(value))), lost))
      .filter(({ part, state }) => part !== 'watching' && state !== 'unknown')
      .map(describe);

/** A source that does not answer must not cause findings about healthy things. */
export const silenceIsNoFault =
  (source: string, isForgotten: boolean): Property =>
  (value) => {
    const observed = observe(createCluster(anyKind(value)));
    const silent = (observed[source] ?? []).map((target) => ({
      ...target,
      up: false,
      facts: isForgotten ? {} : target.facts,
    }));
    return findingsOf(assess({ ...observed, [source]: silent }))
      .filter(({ part, state }) => part !== 'watching' && state !== 'unknown')
      .map(describe);
  };

/**
 * Some users only monitor a part, such as Ceph without LXD, or only switches or DNS servers. They must not get findings
 * about things that are healthy according to all sources.
 */
export const fewerSourcesFindNoMore: Property = (value) => {
  const dice = anyKind(value);
  const cluster = createCluster(dice);
  pick(dice, Object.values(faults))?.(cluster, dice);
  const observed = observe(cluster);
  const watched = value(fc.subarray, Object.keys(observed), { minLength: 1 });
  const known = new Set(findingsOf(assess(observed)).map(({ thing }) => thing));
  return findingsOf(assess(Object.fromEntries(watched.map((source) => [source, observed[source] ?? []]))))
    .filter(({ thing }) => !known.has(thing))
    .map((finding) => `only ${watched}: ${describe(finding)}`);
};

/** Without the facts that a fault has changed, its part must not be ok. Informational findings do not affect a part. */
export const missingHidesNoFault =
  (inject: Fault<Cluster>): Property =>
  (value) => {
    const dice = anyKind(value);
    const cluster = createCluster(dice);
    const healthy = observe(cluster);
    const expected = inject(cluster, dice);
    if (expected === undefined) return [];
    const faulty = observe(cluster);
    const part = findingsOf(assess(faulty)).find(({ key, state }) => key === expected && state !== 'info')?.part;
    return allCollectors
      .filter((lost) => isChanged(healthy, faulty, lost))
      .filter((lost) =>
        assessWithout(faulty, lost).parts.some((verdict) => verdict.part === part && verdict.state === 'ok'),
      )
      .map(({ collector, source }) => `${part} is ok without "${collector}" of ${source}, in spite of ${expected}`);
  };

const isChanged = (before: ObservedCluster, after: ObservedCluster, { collector, source }: Lost): boolean =>
  (after[source] ?? []).some(({ facts }, i) => {
    const known = new Map(Object.entries(before[source]?.[i]?.facts ?? {}));
    return Object.entries(facts).some(
      ([fact, now]) => collectorOf(source, fact) === collector && !isDeepStrictEqual(now, known.get(fact)),
    );
  });
