import { type FindingId, findingKey } from '../../checks/finding.ts';
import { plainText } from '../../engine/plain-text.ts';
import { shellWord } from '../../engine/shell-word.ts';
import { type Acceptance, covers } from '../../verdict/acceptances/acceptance.ts';
import { acceptCommand, suggestedDay } from '../../verdict/acceptances/command.ts';
import type { SeenFault } from '../../verdict/acceptances/seen-faults.ts';
import { formatEnd } from '../../verdict/acceptances/until.ts';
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

/** The faults that are not accepted, and the acceptances. */
export function listFaults(installation: Installation, known: readonly SeenFault[]): readonly string[] {
  const nowMs = Date.now();
  const acceptances = readNamedAcceptances(installation, known);
  const byKey = new Map(acceptances.map((acceptance) => [findingKey(acceptance), acceptance]));
  const isCovered = (acceptance: Acceptance | undefined, { items, state = 'info' }: SeenFault) =>
    acceptance !== undefined && covers(acceptance, { state, ...(items && { items }) }, nowMs);
  const things = new Set(acceptances.map(({ thing }) => thing));
  const isInherited = ({ acceptedUntilMs = 0, cause, thing }: SeenFault) =>
    nowMs < acceptedUntilMs && things.has(cause?.thing ?? thing);
  const open = known.filter((fault) => !isCovered(byKey.get(findingKey(fault)), fault) && !isInherited(fault));
  const commands = (isCurrent: boolean) =>
    listCommands(
      open.filter(({ endedMs }) => (endedMs === undefined) === isCurrent),
      installation.configFile,
      suggestedDay(nowMs),
    );
  const accepted = acceptances.map((entry) => `  ${formatId(entry)}, until ${formatEnd(entry)}`);
  return [
    ...section('current faults:', commands(true)),
    ...section('other faults of the last day:', commands(false)),
    ...section('accepted faults:', accepted),
  ];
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
