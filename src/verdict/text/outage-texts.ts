import { titleOf } from '../../checks/framework/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { plainText, shortenMiddle, systemMessage } from '../../engine/plain-text.ts';
import type { Incident } from '../incidents/incidents.ts';
import { adviceOf } from './advice.ts';
import { affectedBeyond, stableTextOf } from './description.ts';

/** The texts of an outage's notification. They become labels, so they have only names and our own phrases, except for `quotesError`. */
export interface OutageTexts {
  /** The check of the cause, whose runbook applies. */
  readonly check: string;
  readonly title: string;
  readonly action: string;
  readonly hint: string;
  readonly affected: string;
}

const MAX_LENGTH = 240;

/** alerts/templates/page.tmpl cuts a longer title. */
const MAX_TITLE_LENGTH = 180;

/** A list of names in parentheses. The `(origin)` of a probe is part of its name. */
const LIST = / \((?!origin\))(?:[^()]|\([^()]*\))*\)/g;
const LAST_LIST = new RegExp(`${LIST.source}$`);

/** Drops the lists of names, and then the effect, until the title fits. The action and `affected` have names too. */
function shortenTitle(title: string, cause: string): string {
  const withoutLists = (text: string) => text.replaceAll(LIST, '');
  const candidates = [title, title.replace(LAST_LIST, ''), withoutLists(title), cause, withoutLists(cause)];
  return plainText(candidates.find(({ length }) => length <= MAX_TITLE_LENGTH) ?? title, MAX_TITLE_LENGTH);
}

const MAX_ERROR_LENGTH = 190;

function quoteError(causes: Incident['causes']): string | undefined {
  const cause = causes.find(({ check, details }) => details && faultsByName.get(check)?.quotesError);
  const [error] = cause?.details ?? [];
  if (!cause || !error) return undefined;
  const subject = causes.length > 1 ? `Error for ${titleOf(cause)}` : 'Error';
  return `${subject}: ${shortenMiddle(systemMessage(error), MAX_ERROR_LENGTH)}`;
}

function titleWithoutValues({ findings, title }: Incident): string {
  let text = title;
  for (const finding of findings) text = text.replace(finding.text, () => stableTextOf(finding));
  return text;
}

/** The title of any incident, in the form that an outage uses as a label. */
export const stableTitleOf = (incident: Incident): string =>
  shortenTitle(titleWithoutValues(incident), incident.stableWhat);

/** The first step with its commands, and the hint unless that is the first step. */
export function describeAction(causes: Incident['causes'], hint: string | undefined) {
  const { action, commands, hint: rest } = adviceOf(causes, hint);
  // A full stop follows, which must not be copied with the command.
  const withCommands = `${action}: \`${commands.join('; ')}\``;
  // A command that is cut or altered could do something else.
  const hasCommands = commands.length > 0 && plainText(withCommands, MAX_LENGTH) === withCommands;
  return { action: hasCommands ? withCommands : plainText(action, MAX_LENGTH), hint: rest };
}

export const joinSentences = (...sentences: readonly (string | undefined)[]): string =>
  sentences
    .filter(Boolean)
    .map((sentence) => `${sentence}.`)
    .join(' ');

export function textsOf(incident: Incident): OutageTexts {
  const { affected, cause, causes, coincident, hint = '' } = incident;
  const title = titleWithoutValues(incident);
  const shortTitle = shortenTitle(title, incident.stableWhat);
  const { action, hint: rest } = describeAction(causes, hint);
  const ownHint = rest !== undefined && (title.includes(cause.text) ? hint : (cause.alertHint ?? hint));
  const hints = [ownHint, quoteError(causes), coincident && `At the same time, ${coincident.stableWhat}`];
  return {
    check: cause.check,
    title: shortTitle,
    action,
    hint: plainText(hints.filter(Boolean).join('. '), MAX_LENGTH),
    affected: plainText(affectedBeyond(shortTitle, affected), MAX_LENGTH),
  };
}
