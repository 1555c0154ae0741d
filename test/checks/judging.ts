import type { CheckInput, WatchedTarget } from '../../src/checks/framework/check.ts';
import type { Finding } from '../../src/checks/framework/finding.ts';
import { defaultLimits } from '../../src/checks/framework/limits.ts';
import { findFaults } from '../../src/checks/index.ts';
import { toWatchedTarget } from '../../src/checks/watching/targets.ts';
import type { Override } from '../../src/model/redundancy/services.ts';
import { listServices } from '../../src/model/redundancy/services.ts';
import { listLayers } from '../../src/model/watching/layers.ts';
import { sources } from '../../src/sources/index.ts';
import { computeVerdict, type Verdict } from '../../src/verdict/incidents/verdict.ts';
import { type ObservedCluster, viewOf } from '../insights/targets.ts';

const profiles = new Map(sources.map(({ name, profile }) => [name, profile]));
const silent = toWatchedTarget(profiles);

/** Target views with these facts and the profile of their source. */
export const targetsOf = (observed: ObservedCluster): WatchedTarget[] =>
  Object.entries(observed).flatMap(([source, all]) =>
    all.map(({ target = source, up = true }) => ({
      ...silent({ source, target, up, maxAgeMs: 180_000, errorCounts: new Map() }),
      up,
      lacksRecentRead: false,
    })),
  );

export type GivenInput = Partial<CheckInput> & { readonly overrides?: readonly Override[] };

export const inputOf = (observed: ObservedCluster, given: GivenInput = {}): CheckInput => ({
  facts: viewOf(observed),
  targets: targetsOf(observed),
  layers: listLayers(viewOf(observed), { sources: Object.keys(observed), notMonitored: [] }),
  counts: new Map(),
  services: listServices(given.facts ?? viewOf(observed), { nowMs: 0, ...given }),
  rows: [],
  missingRoutes: [],
  missing: [],
  nowMs: 0,
  hasSeen: () => false,
  limits: defaultLimits,
  ...given,
});

export const verdictOf = (
  observed: ObservedCluster,
  { previous, ...given }: Partial<CheckInput> & { readonly previous?: Verdict } = {},
): Verdict => computeVerdict(inputOf(observed, given), previous);

export const findingsOf = (observed: ObservedCluster, given: Partial<CheckInput> = {}): readonly Finding[] =>
  findFaults(inputOf(observed, given));
