import { listers } from '../../../model/inventories/index.ts';
import type { Override } from '../../../model/redundancy/services.ts';
import { listServices } from '../../../model/redundancy/services.ts';
import { planRoutes } from '../../../model/routing/plan.ts';
import { coveredBy, parsePrefix } from '../../../model/routing/prefix.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import { matches, type Pattern } from '../../../verdict/expectations/memory.ts';
import { readState, stateFiles } from '../../../verdict/expectations/state-file.ts';
import { type DoctorInput, isFullyRead } from '../input.ts';
import { type UnmatchedLine, unmatched } from './line.ts';

type Thing = Readonly<Record<'source' | 'target' | 'kind' | 'name', string>>;
const KEYS = ['source', 'target', 'kind', 'name'] as const;

/** Entries of `expected` that match nothing, and entries of `accepted` that can never match. */
export function unmatchedExpectations({ config, facts, views }: DoctorInput): readonly UnmatchedLine[] {
  const { accepted, expected, state_file: file } = config.expectations;
  if (accepted.length + expected.length === 0) return [];
  const presentThings: readonly Thing[] = [
    ...Object.keys(config.sources).map((name) => ({ source: 'rackwatch', target: '', kind: 'source', name })),
    ...views.map(({ source, target }) => ({ source, target: '', kind: 'target', name: target })),
    ...listers
      .flatMap((list) => list(facts))
      .flatMap(({ inventories, source, target }) =>
        inventories.flatMap(({ kind, things }) => things.map(({ name }) => ({ source, target, kind, name }))),
      ),
  ];
  const savedThings = accepted.length > 0 ? stateFiles(file).flatMap(readSavedThings) : [];
  const isTargetDown = ({ source, target }: Pattern) =>
    views.some((view) => view.source === source && (target ?? view.target) === view.target && !view.up);
  return [
    ...expected.flatMap((pattern, index) =>
      isTargetDown(pattern) ? [] : findMismatch(`expectations.expected.${index}`, pattern, presentThings),
    ),
    // The name is not checked, because an accepted thing usually no longer exists.
    ...accepted.flatMap(({ name, ...pattern }, index) =>
      isTargetDown(pattern)
        ? []
        : findMismatch(`expectations.accepted.${index}`, pattern, [...presentThings, ...savedThings]),
    ),
  ];
}

/** Ignores an unreadable file: `serve` reports it at startup. */
function readSavedThings(file: string): readonly Thing[] {
  try {
    return readState(file).things;
  } catch {
    return [];
  }
}

/** Applies the keys of the pattern one by one, and reports the first key that leaves no matching thing. */
function findMismatch(path: string, pattern: Pattern, things: readonly Thing[]): readonly UnmatchedLine[] {
  let candidates = things;
  for (const key of KEYS) {
    const value = pattern[key];
    const matching = candidates.filter((thing) => matches({ [key]: value }, thing));
    if (matching.length === 0 && value !== undefined) {
      const known = candidates.map((thing) => thing[key]);
      return [unmatched(`${path}.${key}`, value, `nothing in the cluster has this ${key}`, known)];
    }
    candidates = matching;
  }
  return [];
}

/** Prefixes of `insights.routes.ignore` that contain no announced route. */
export function unmatchedIgnoredRoutes({ config, facts, views }: DoctorInput): readonly UnmatchedLine[] {
  const settings = config.insights['routes'];
  if (typeof settings !== 'object' || settings === null || !isFullyRead(views, 'frr')) return [];
  const { ignore = [] } = settings as Partial<Parameters<typeof planRoutes>[1]>;
  const received = facts.of(frrFacts).flatMap((router) => [...(router.facts.routes?.paths.keys() ?? [])]);
  const announced = planRoutes(facts, { expect: [], ignore: [], origins: [] }).prefixes;
  const known = [...announced, ...received].flatMap((text) => parsePrefix(text) ?? []);
  return ignore.flatMap((prefix, index) => {
    const parsed = parsePrefix(prefix);
    if (known.some(coveredBy(parsed ? [parsed] : []))) return [];
    return [unmatched(`insights.routes.ignore.${index}`, prefix, 'nothing announces a route inside this prefix')];
  });
}

/** Entries of `insights.redundancy.expected` that apply to no component. */
export function unmatchedRedundancyEntries({ config, facts, nowMs }: DoctorInput): readonly UnmatchedLine[] {
  const settings = config.insights['redundancy'];
  if (typeof settings !== 'object' || settings === null) return [];
  const { expected } = settings as { expected: readonly Override[] };
  const { rows } = listServices(facts, { nowMs });
  return expected.flatMap(({ component, member, name }, index) => {
    const componentRows = rows.filter((row) => row.component === component);
    const hasMatch = componentRows.some(
      (row) => (member ?? row.member) === row.member && (name ?? row.name) === row.name,
    );
    if (hasMatch || componentRows.length === 0) return [];
    const [key, value] = name === undefined ? (['member', member ?? ''] as const) : (['name', name] as const);
    const known = componentRows.flatMap((row) => row[key] ?? []);
    return [unmatched(`insights.redundancy.expected.${index}.${key}`, value, `no ${component} has this ${key}`, known)];
  });
}
