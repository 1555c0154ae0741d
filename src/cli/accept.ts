import { dirname } from 'node:path';
import { isNotFound } from '../archive/disk.ts';
import type { ExpectationsConfig } from '../config/expectations.ts';
import { loadConfig } from '../config/load.ts';
import { insights } from '../insights/index.ts';
import type { KnownThing } from '../model/inventories/things.ts';
import { missingThing } from '../model/things-of-facts.ts';
import { sources } from '../sources/index.ts';
import { matches, type Pattern, ThingMemory } from '../verdict/expectations/memory.ts';
import { appendAcceptances, readState, stateFiles } from '../verdict/expectations/state-file.ts';
import { acceptFault, revokeAcceptance } from './accept/fault.ts';
import { requireFreeSpace } from './accept/free-space.ts';
import { listFaults, print, type Removals, refuse } from './accept/list.ts';
import { listWork, planWork } from './accept/planned-work.ts';
import { type Installation, readRecentFaults } from './accept/recent-faults.ts';
import type { CliOptions } from './options.ts';

/** Accepts a known fault or missing things, announces work, or lists them. The running rackwatch reads the result from a file. */
export async function accept(options: CliOptions, first = '', second = ''): Promise<number> {
  const { config: file = '' } = options;
  const config = loadConfig(file, sources, insights);
  const configured = Object.keys(config.sources).filter((source) => config.sources[source]);
  const installation = {
    configFile: file,
    stateFiles: stateFiles(config.expectations.state_file),
    sources: configured,
  };
  try {
    return await dispatch(installation, config.expectations, options, [first, second]);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOSPC') requireFreeSpace(installation.stateFiles);
    const folder = dirname(config.expectations.state_file);
    if (isNotFound(error))
      throw new Error(
        `${folder} does not exist: serve has not run yet, cannot create it, or logs another state file at its start`,
      );
    throw error;
  }
}

function dispatch(
  installation: Installation,
  expectations: ExpectationsConfig,
  options: CliOptions,
  words: readonly string[],
) {
  const { revoke = false, until } = options;
  const [first = '', second = ''] = words;
  if (options.planned) return planWork(installation, options, words.filter(Boolean));
  if (revoke && (first === '' || until !== undefined))
    throw new Error('--revoke needs CHECK and THING, and no --until');
  if (first === '' && options.all && until !== undefined)
    process.stderr.write('rackwatch: --until is ignored; to announce work on everything, add --planned\n');
  if (first === '') return acceptMissing(installation, expectations, options);
  const query = second === '' ? { check: undefined, word: first } : { check: first, word: second };
  return revoke ? revokeAcceptance(installation, query) : acceptFault(installation, query, until);
}

function acceptMissing(installation: Installation, expectations: ExpectationsConfig, options: CliOptions): number {
  const { accepted, expected } = expectations;
  const { all = false, kind, name, target } = options;
  const pattern: Pattern = { kind, name, target, source: options.source?.[0] };
  const files = installation.stateFiles.map((path) => ({ path, missing: readMissing(path, accepted, pattern) }));
  const missing = files.flatMap((file) => file.missing);
  const hasFilter = Object.values(pattern).some((value) => value !== undefined);
  if (!all && !hasFilter) return listAll(installation, missing, listRemovals(missing, expected));
  if (missing.length === 0) return refuse('no missing thing matches; `rackwatch accept` without a name lists all');
  for (const { missing, path } of files) appendAcceptances(path, missing.map(patternOf));
  return print(missing.map((thing) => `accepted: ${describe(thing)}`));
}

function listAll(installation: Installation, missing: readonly KnownThing[], removals: Removals): number {
  const { gap, known } = readRecentFaults(installation);
  const { accepted, current, past } = listFaults(installation, known, removals);
  const lines = [...current, ...missing.map(describe), ...accepted, ...listWork(installation), ...past];
  print(lines.length === 0 ? ['nothing is missing'] : lines);
  if (gap !== undefined && missing.length === 0) process.stderr.write(`rackwatch: there may be faults: ${gap}\n`);
  return 0;
}

/** A monitor and a manager often have the same name, and so do the parts of different servers. */
function listRemovals(missing: readonly KnownThing[], expected: readonly Pattern[]): Removals {
  const removals = new Map<string, readonly string[]>();
  for (const namesakes of Map.groupBy(missing, ({ name }) => name).values())
    for (const thing of namesakes) {
      // It stays expected until the entry is deleted.
      if (expected.some((entry) => matches(entry, thing))) continue;
      const keys = (['source', 'target', 'kind'] as const).filter((key) =>
        namesakes.some((other) => other[key] !== thing[key]),
      );
      removals.set(
        missingThing(thing).id,
        [...keys, 'name' as const].flatMap((key) => [`--${key}`, thing[key]]),
      );
    }
  return removals;
}

const patternOf = ({ kind, name, source, target }: KnownThing): Pattern => ({ source, target, kind, name });

/** Missing things that match the pattern and are not accepted yet. */
function readMissing(file: string, accepted: readonly Pattern[], pattern: Pattern): readonly KnownThing[] {
  const memory = new ThingMemory();
  for (const thing of readState(file).things) memory.put(thing);
  return memory
    .missing()
    .filter((thing) => matches(pattern, thing) && !accepted.some((acceptance) => matches(acceptance, thing)));
}

const describe = ({ kind, missingSinceMs = 0, name, source, target }: KnownThing): string =>
  `${[source, target].filter(Boolean).join(' ')}: ${kind} ${name}, since ${new Date(missingSinceMs).toISOString()}`;
