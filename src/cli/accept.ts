import { z } from 'zod';
import { checkNames } from '../checks/index.ts';
import { loadConfig } from '../config/load.ts';
import { suggest } from '../config/messages.ts';
import { insights } from '../insights/index.ts';
import type { KnownThing } from '../model/inventories/things.ts';
import { sources } from '../sources/index.ts';
import { appendAcceptance } from '../verdict/acceptances.ts';
import { matches, type Pattern, ThingMemory } from '../verdict/expectations/memory.ts';
import { appendAcceptances, readState, stateFiles } from '../verdict/expectations/state-file.ts';
import type { CliOptions } from './options.ts';

/** Accepts a known fault or missing things. The running rackwatch reads the state file at its next scrape. */
export async function accept(options: CliOptions, check = '', thing = ''): Promise<number> {
  const { all = false, config: file = '', kind, name, target } = options;
  const { accepted, state_file: stateFile } = loadConfig(file, sources, insights).expectations;
  if (stateFile === undefined)
    throw new Error(`${file}: expectations: state_file: is not set; set it, or list the things under "accepted"`);
  if (check !== '') return acceptFinding(stateFile, check, thing, options.until);
  const pattern: Pattern = { kind, name, target, source: options.source?.[0] };
  const files = stateFiles(stateFile).map((path) => ({ path, missing: readMissing(path, accepted, pattern) }));
  const missing = files.flatMap((file) => file.missing);
  const hasFilter = Object.values(pattern).some((value) => value !== undefined);
  if (!all && !hasFilter) return printAndSucceed(missing.length === 0 ? ['nothing is missing'] : missing.map(describe));
  if (missing.length === 0) {
    process.stderr.write('rackwatch: no missing thing matches; `rackwatch accept` without a name lists all\n');
    return 1;
  }
  for (const { missing, path } of files) if (missing.length > 0) appendAcceptances(path, missing.map(patternOf));
  return printAndSucceed(missing.map((thing) => `accepted: ${describe(thing)}`));
}

function acceptFinding(stateFile: string, check: string, thing: string, until?: string): number {
  if (thing === '' || until === undefined) throw new Error('accept needs CHECK, THING and --until DATE');
  const validNames = [
    ...checkNames,
    ...sources.flatMap(({ profile }) => ['cluster', ''].map(profile.unreachableAlert)),
  ];
  if (!validNames.includes(check)) throw new Error(`there is no check ${check}${suggest(check, validNames)}`);
  if (!z.iso.date().safeParse(until).success) throw new Error(`--until ${until}: not a date such as 2027-01-31`);
  const untilMs = new Date(`${until}T23:59:59`).getTime();
  if (untilMs < Date.now()) throw new Error(`--until ${until}: this date is in the past`);
  for (const path of stateFiles(stateFile)) appendAcceptance(path, { check, thing, untilMs });
  return printAndSucceed([`accepted until ${until}: ${check} ${thing}`]);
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

function printAndSucceed(lines: readonly string[]): number {
  process.stdout.write(`${lines.join('\n')}\n`);
  return 0;
}
