import { type FindingId, findingKey, plural, rankOf } from '../../checks/framework/finding.ts';
import { plainText } from '../../engine/plain-text.ts';
import { shellWord } from '../../engine/shell-word.ts';
import { type Acceptance, covers } from '../../verdict/silences/acceptances/acceptance.ts';
import { acceptCommand, acceptWith, suggestedDay } from '../../verdict/silences/acceptances/command.ts';
import type { SeenFault } from '../../verdict/silences/acceptances/seen-faults.ts';
import { formatEnd } from '../../verdict/silences/acceptances/until.ts';
import { type Installation, readNamedAcceptances } from './recent-faults.ts';

export const formatId = ({ check, thing }: FindingId): string => `${shellWord(check)} ${shellWord(thing)}`;

/** Two lines for each fault: its name and state, and the command that accepts it. */
export const listCommands = (faults: readonly SeenFault[], configFile: string, until: string): readonly string[] =>
  faults.flatMap((fault) => [
    `  ${plainText(fault.name)}: ${describeState(fault)}`,
    `    ${acceptCommand(configFile, fault, until)}`,
  ]);

const describeState = ({ endedMs, state }: SeenFault): string =>
  `${state ?? 'unconfirmed'}${endedMs === undefined ? '' : `, last seen ${new Date(endedMs).toISOString()}`}`;

/** The arguments that forget a missing thing for good, by the id of its finding. */
export type Removals = ReadonlyMap<string, readonly string[]>;

/** The worst causes first. An effect that their acceptance doesn't cover is listed once they are accepted. */
function listCurrent(
  faults: readonly SeenFault[],
  { configFile }: Installation,
  removals: Removals,
  nowMs: number,
): readonly string[] {
  const keys = new Set(faults.map(findingKey));
  const causes = faults.filter(({ cause }) => !cause || !keys.has(findingKey(cause)));
  const worstFirst = causes.toSorted((a, b) => rankOf(a.state ?? 'info') - rankOf(b.state ?? 'info'));
  const lines = worstFirst.flatMap((fault) => {
    const [title = '', untilCommand = ''] = listCommands([fault], configFile, suggestedDay(nowMs));
    const removal = removals.get(fault.thing);
    if (!removal) return [title, untilCommand];
    const command = acceptWith(configFile, removal);
    return [
      title,
      '    if it was removed on purpose:',
      `      ${command}`,
      '    if it will return:',
      `  ${untilCommand}`,
    ];
  });
  const effectCount = faults.length - causes.length;
  return effectCount > 0 ? [...lines, `  and ${plural(effectCount, 'effect')} of these`] : lines;
}

const MAX_PAST = 5;

/** One line for each of the latest causes. Their effects would bury them. */
function listPast(faults: readonly SeenFault[]): readonly string[] {
  const causes = faults.filter(({ cause }) => !cause).toSorted((a, b) => (b.endedMs ?? 0) - (a.endedMs ?? 0));
  const lines = causes
    .slice(0, MAX_PAST)
    .map((fault) => `  ${formatId(fault)}, last seen ${formatEnd({ untilMs: fault.endedMs ?? 0 })}`);
  const omitted = faults.length - lines.length;
  return omitted > 0 && lines.length > 0 ? [...lines, `  and ${omitted} more`] : lines;
}

/** The current faults that are not accepted, the acceptances, and the faults that are over. */
export function listFaults(installation: Installation, known: readonly SeenFault[], removals: Removals) {
  const nowMs = Date.now();
  const acceptances = readNamedAcceptances(installation, known);
  const byKey = new Map(acceptances.map((acceptance) => [findingKey(acceptance), acceptance]));
  const isCovered = (acceptance: Acceptance | undefined, { items, state = 'info' }: SeenFault) =>
    acceptance !== undefined && covers(acceptance, { state, ...(items && { items }) }, nowMs);
  const things = new Set(acceptances.map(({ thing }) => thing));
  const isInherited = ({ acceptedUntilMs = 0, cause, thing }: SeenFault) =>
    nowMs < acceptedUntilMs && things.has(cause?.thing ?? thing);
  const open = known.filter((fault) => !isCovered(byKey.get(findingKey(fault)), fault) && !isInherited(fault));
  const current = open.filter(({ endedMs }) => endedMs === undefined);
  return {
    current: section('current faults:', listCurrent(current, installation, removals, nowMs)),
    accepted: section('accepted faults:', acceptances.map(describeAcceptance)),
    past: section('other faults of the last day:', listPast(open.filter(({ endedMs }) => endedMs !== undefined))),
  };
}

function describeAcceptance(acceptance: Acceptance): string {
  const { endsAfterRecovery, untilMs } = acceptance;
  const end = endsAfterRecovery ? `${formatEnd({ untilMs })}, or an hour after the repair` : formatEnd(acceptance);
  return `  ${formatId(acceptance)}, until ${end}`;
}

export const section = (title: string, lines: readonly string[]): readonly string[] =>
  lines.length === 0 ? [] : [title, ...lines];

export function print(lines: readonly string[]): number {
  process.stdout.write(`${lines.join('\n')}\n`);
  return 0;
}

/** Unlike the message of an error, the lines stay separate. */
export function refuse(reason: string, lines: readonly string[] = []): number {
  process.stderr.write(`${[`rackwatch: ${reason}`, ...lines].join('\n')}\n`);
  return 1;
}
