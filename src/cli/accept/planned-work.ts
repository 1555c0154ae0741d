import { uniqueBy } from '../../engine/lists.ts';
import { plainText } from '../../engine/plain-text.ts';
import { shellWord } from '../../engine/shell-word.ts';
import { findByName } from '../../verdict/silences/acceptances/select.ts';
import { formatEnd } from '../../verdict/silences/acceptances/until.ts';
import { appendPlannedWork, readPlannedWork } from '../../verdict/silences/planned-work/file.ts';
import {
  EVERYTHING,
  LIMITS_OF_WORK,
  type PlannedWork,
  parseEndOfWork,
  scopeOfInstance,
  scopeOfProject,
  scopeOfServer,
  type WorkScope,
} from '../../verdict/silences/planned-work/work.ts';
import type { CliOptions } from '../options.ts';
import { print, section } from './list.ts';
import { type Installation, readRecentFaults } from './recent-faults.ts';

/** `accept --planned`: announces work, or ends it. */
export function planWork(installation: Installation, options: CliOptions, words: readonly string[]): number {
  const { all = false, revoke = false, until } = options;
  if (words.length !== (all ? 0 : 1) || revoke === (until !== undefined))
    throw new Error('--planned needs one instance, project or server, or --all, and either --until END or --revoke');
  const [word] = words;
  const work = until === undefined ? findEnding(installation, word) : findNew(installation, word, until);
  for (const file of installation.stateFiles) appendPlannedWork(file, work);
  if (!readRecentFaults(installation).isRunning)
    process.stderr.write(`rackwatch: no running rackwatch uses ${installation.stateFiles[0]}\n`);
  if (revoke) return print([`the planned work on ${plainText(work.name)} has ended`, ...listWork(installation)]);
  return print([`planned work on ${describe(work)}`, LIMITS_OF_WORK]);
}

export const listWork = (installation: Installation): readonly string[] =>
  section(
    'planned work:',
    readWork(installation).map((work) => `  ${describe(work)}`),
  );

const describe = (work: PlannedWork): string => `${plainText(work.name)}, until ${formatEnd(work)}`;

const readWork = ({ stateFiles }: Installation) =>
  uniqueBy(
    stateFiles.flatMap((file) => readPlannedWork(file, Date.now())),
    ({ thing }) => thing,
  );

function findEnding(installation: Installation, word: string | undefined): PlannedWork {
  const all = readWork(installation);
  const work = word === undefined ? all.find(({ thing }) => thing === EVERYTHING.thing) : select(all, word);
  if (work) return { ...work, untilMs: 0 };
  throw new Error(`no work on ${shellWord(word ?? EVERYTHING.name)} is planned; accept without options lists all`);
}

function findNew(installation: Installation, word: string | undefined, until: string): PlannedWork {
  const untilMs = parseEndOfWork(until, '--until');
  const { gap, scopes } = readRecentFaults(installation);
  const scope =
    word === undefined
      ? EVERYTHING
      : select(
          uniqueBy(scopes, ({ thing }) => thing),
          word,
        );
  if (scope) return { ...scope, untilMs };
  const unknown = `no instance, project or server ${shellWord(word ?? '')} is known`;
  if (gap === undefined) throw new Error(`${unknown}; --all means everything`);
  const [, kind, key, project, name] = /^(?:(server|project)\.([^/]+)|([^/]+)\/([^/]+))$/.exec(word ?? '') ?? [];
  const scopeOfKey = kind === 'server' ? scopeOfServer : scopeOfProject;
  const typed = project && name ? scopeOfInstance({ project, name }) : key && scopeOfKey(key);
  if (!typed) throw new Error(`${unknown}, and ${gap}; name it as PROJECT/INSTANCE, project.NAME or server.NAME`);
  process.stderr.write(`rackwatch: the name could not be verified: ${gap}\n`);
  return { ...typed, untilMs };
}

/** An instance or a server comes before a project of the same name. @throws if the word fits several things */
function select<S extends WorkScope>(scopes: readonly S[], word: string): S | undefined {
  const shorten = (name: string) => (word.includes('/') ? name : name.replace(/.*\//, ''));
  const named = scopes.map((scope) => ({ ...scope, name: shorten(scope.name), scope }));
  const matches = findByName(named, word);
  if (matches.length <= 1) return matches[0]?.scope ?? findByName(scopes, scopeOfProject(word).name)[0];
  throw new Error(`${shellWord(word)} names several things: ${matches.map(({ thing }) => shellWord(thing)).join(' ')}`);
}
