import { faultTable } from '../../config/fault-table.ts';
import { suggest } from '../../config/messages.ts';
import { sleep } from '../../engine/clock.ts';
import { shellWord } from '../../engine/shell-word.ts';
import { sources } from '../../sources/index.ts';
import { type Acceptance, revoked } from '../../verdict/silences/acceptances/acceptance.ts';
import { appendAcceptances } from '../../verdict/silences/acceptances/files.ts';
import type { SeenFault } from '../../verdict/silences/acceptances/seen-faults.ts';
import { equalsIgnoringCase, type FaultQuery, findByQuery } from '../../verdict/silences/acceptances/select.ts';
import { formatEnd, parseEnd } from '../../verdict/silences/acceptances/until.ts';
import { requireFreeSpace } from './free-space.ts';
import { formatId, listCommands, print, refuse } from './list.ts';
import { type Installation, type RecentFaults, readNamedAcceptances, readRecentFaults } from './recent-faults.ts';

const checkNames = faultTable.filter(({ hasCheck }) => hasCheck).map(({ name }) => name);
const validChecks = [...checkNames, ...sources.flatMap(({ profile }) => ['cluster', ''].map(profile.unreachableAlert))];

const findCheck = (word: string): string | undefined => validChecks.find((name) => equalsIgnoringCase(name, word));

const formatQuery = ({ check, word }: FaultQuery): string =>
  check === undefined ? shellWord(word) : formatId({ check, thing: word });

/** Accepts the fault that the query names, after comparing it with those that the running processes have seen. */
export async function acceptFault(installation: Installation, query: FaultQuery, until?: string): Promise<number> {
  if (until === undefined || (query.check === undefined && findCheck(query.word)))
    throw new Error('accept needs CHECK, THING and --until END');
  const end = parseEnd(until, '--until');
  const recent = await waitForFault(installation, query);
  const store = (acceptances: readonly Omit<Acceptance, 'untilMs'>[]) => {
    const by = process.env['SUDO_USER'] ?? process.env['USER'];
    const dated = acceptances.map((acceptance) => ({ ...acceptance, ...end, by }));
    for (const file of installation.stateFiles) appendAcceptances(file, dated);
    return print(dated.map((acceptance) => `accepted until ${formatEnd(end)}: ${formatId(acceptance)}`));
  };
  const { faults, isAmbiguous } = select(recent.seen, query);
  const offers = offersIfOver(recent, query);
  if (offers.length > 0)
    return refuse(`${formatQuery(query)} names no current fault; add a check:`, listSome(offers, installation, until));
  if (end.endsWithFault) requireCurrent(faults, query);
  if (faults.length > 0 && !isAmbiguous)
    return store(faults.map(({ check, items, state, thing }) => ({ check, thing, state, items, unread: [] })));
  const candidates = isAmbiguous ? faults : recent.gap ? findByQuery(recent.known, query) : [];
  if (candidates.length > 1)
    return refuse(`${formatQuery(query)} names several faults:`, listSome(candidates, installation, until));
  const check = candidates[0]?.check ?? requireCheck(query, recent);
  if (recent.gap === undefined) return refuseUnseen(query, recent, installation, until);
  if (check === undefined) throw new Error(`accept needs CHECK before ${formatQuery(query)}, because ${recent.gap}`);
  store([{ check, thing: candidates[0]?.thing ?? query.word }]);
  process.stderr.write(`rackwatch: the acceptance is stored, but could not be verified: ${recent.gap}\n`);
  return 0;
}

const isCurrent = ({ endedMs }: SeenFault): boolean => endedMs === undefined;

function requireCurrent(faults: readonly SeenFault[], query: FaultQuery): void {
  if (faults.length > 0 && !faults.some(isCurrent))
    throw new Error(`${formatQuery(query)} has already ended; to cover its return, name a duration, a time or a day`);
}

const mentions = ({ name, thing }: SeenFault, word: string): boolean =>
  `${name} ${thing}`.toLowerCase().includes(word.toLowerCase());

/** If a name without a check only fits faults that are over, returns them after the current ones that mention it. */
function offersIfOver({ known, seen }: RecentFaults, query: FaultQuery): readonly SeenFault[] {
  const fitting = findByQuery(known, query);
  if (query.check !== undefined || fitting.length === 0 || fitting.some(isCurrent)) return [];
  return [...seen.filter((fault) => isCurrent(fault) && mentions(fault, query.word)), ...fitting];
}

/** A former id means all findings that have it now. Anything else must name one fault, and one that lasts comes first. */
function select(seen: readonly SeenFault[], query: FaultQuery) {
  const named = findByQuery(seen, query);
  const renamed = seen
    .filter(isCurrent)
    .filter(({ formerId }) => formerId?.check === query.check && formerId?.thing === query.word);
  if (renamed.length > 0 && !named.some(isCurrent)) return { faults: renamed, isAmbiguous: false };
  const faults = named.some(isCurrent) ? named.filter(isCurrent) : named;
  return { faults, isAmbiguous: faults.length > 1 };
}

/** The page can show a new fault a moment before the running process has written it down. */
const WAIT = { attempts: 8, ms: 250 };

async function waitForFault(installation: Installation, query: FaultQuery): Promise<RecentFaults> {
  for (let attempt = 0; ; attempt++) {
    const recent = readRecentFaults(installation);
    const canAppear = recent.gap === undefined && (query.check === undefined || findCheck(query.check));
    if (!canAppear || attempt === WAIT.attempts || select(recent.seen, query).faults.length > 0) return recent;
    // Unlike `delay` of the engine, this timer keeps the process alive.
    await sleep(WAIT.ms);
  }
}

/** Returns the check of the query in its proper case. @throws if there is no such check */
function requireCheck({ check, word }: FaultQuery, { known }: RecentFaults): string | undefined {
  const name = check ?? word;
  const valid = findCheck(name) ?? known.find(({ formerId }) => formerId?.check === name)?.formerId?.check;
  if (valid !== undefined) return valid;
  const definition = faultTable.find((candidate) => equalsIgnoringCase(candidate.name, name));
  if (definition) {
    const exception = definition.judgedAs ? `, unless you accept ${definition.judgedAs}` : '';
    throw new Error(
      `the alert ${definition.name} has no check to accept; it needs a silence in Alertmanager${exception}`,
    );
  }
  if (check !== undefined) throw new Error(`there is no check ${check}${suggest(check, validChecks)}`);
  return undefined;
}

function refuseUnseen(query: FaultQuery, { seen }: RecentFaults, installation: Installation, until: string): number {
  // On a full disk, the running rackwatch cannot write down its new faults.
  requireFreeSpace(installation.stateFiles);
  const reason = `no fault ${formatQuery(query)} was seen within the last day`;
  const hint = 'For work that has not begun, use --planned with the name of an instance or a server.';
  if (seen.length === 0) return refuse(`${reason}, nor any other`, [hint]);
  const rank = ({ check }: SeenFault) => Number(!equalsIgnoringCase(check, query.check ?? ''));
  const sameCheckFirst = seen.toSorted((a, b) => rank(a) - rank(b));
  return refuse(`${reason}; these were:`, [...listSome(sameCheckFirst, installation, until), hint]);
}

const MAX_LISTED = 20;

const listSome = (faults: readonly SeenFault[], { configFile }: Installation, until: string): readonly string[] => [
  ...listCommands(faults.slice(0, MAX_LISTED), configFile, until),
  ...(faults.length > MAX_LISTED
    ? [`and ${faults.length - MAX_LISTED} more; accept without a name lists the current causes`]
    : []),
];

/** Ends an acceptance before its date. */
export function revokeAcceptance(installation: Installation, query: FaultQuery): number {
  const matches = findByQuery(readNamedAcceptances(installation, readRecentFaults(installation).known), query);
  const [match] = matches;
  if (!match) return refuse(`${formatQuery(query)} is not accepted; accept without a name lists the acceptances`);
  const ids = matches.map((acceptance) => `  ${formatId(acceptance)}`);
  if (matches.length > 1) return refuse(`${formatQuery(query)} names several acceptances:`, ids);
  for (const file of installation.stateFiles) appendAcceptances(file, [revoked(match)]);
  return print([`no longer accepted: ${formatId(match)}`]);
}
