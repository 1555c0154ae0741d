import { localOffset, type Period } from '../archive/calendar.ts';
import type { Subject } from '../archive/uptime.ts';
import { enumerate, plural } from '../checks/framework/finding.ts';
import { withoutDefaultProject } from '../checks/framework/lone-project.ts';
import { DAY_MS, MINUTE_MS, numberInWords } from '../engine/units.ts';
import { formatDuration, formatTime, formatValue } from '../usage/format.ts';
import type { Affected } from '../verdict/history/affected.ts';
import type { Outlook, Space } from './spaces.ts';

// Phrases that the pages, the command and the message share. Dates are in the time zone of the process.

/** `two outages`, `14 outages`. */
export const countInWords = (count: number, noun: string): string =>
  `${count === 0 ? 'no' : numberInWords(count)} ${noun}${count > 1 ? 's' : ''}`;

/** `9 Jan` */
export const formatDate = (atMs: number): string => formatTime('date', atMs, atMs, localOffset);

/** `Tue 22 Dec 03:12` */
export const formatMoment = (atMs: number): string =>
  (['weekday', 'month', 'clock'] as const).map((style) => formatTime(style, atMs, atMs, localOffset)).join(' ');

/** `21 to 27 Dec 2026` */
export function formatDays({ fromMs, toMs }: Period): string {
  const [first, last] = [new Date(fromMs), new Date(toMs - 1)];
  return `${first.getMonth() === last.getMonth() ? first.getDate() : formatDate(fromMs)} to ${formatDate(toMs - 1)} ${last.getFullYear()}`;
}

/** @param percent from `uptimePercent` */
export const formatUptime = (percent: number): string => `${percent % 100 === 0 ? percent : percent.toFixed(3)} %`;

/** Stands beside an uptime. Empty for less than a minute, which each restart takes. @param allMs of each subject */
export function describeNoData(allMs: readonly number[]): string {
  const longestMs = allMs.reduce((longest, ms) => Math.max(longest, ms), 0);
  if (longestMs < MINUTE_MS) return '';
  return `no data for ${allMs.some((ms) => longestMs - ms >= MINUTE_MS) ? 'up to ' : ''}${formatDuration(longestMs)}`;
}

/** A forecast is no more exact than this. */
export function formatTimeLeft(ms: number): string {
  const days = Math.floor(ms / DAY_MS);
  if (days < 1) return 'less than a day';
  return days < 91 ? plural(days, 'day') : plural(Math.floor(days / (91 / 3)), 'month');
}

export const formatAgo = (atMs: number, nowMs: number): string => `${formatDuration(nowMs - atMs)} ago`;

export const formatExpiry = (atMs: number, nowMs: number): string =>
  atMs < nowMs ? 'expired' : `${formatDuration(atMs - nowMs)} left`;

export const formatGrowth = (bytes: number): string =>
  bytes === 0 ? 'no change' : `${bytes > 0 ? '+' : '−'}${formatValue('bytes', Math.abs(bytes))}`;

export const formatUse = ({ sizeBytes, usedBytes }: Space): string =>
  [usedBytes, ...(sizeBytes ? [sizeBytes] : [])].map((bytes) => formatValue('bytes', bytes)).join(' of ');

export const describeBasis = ({ basisDays }: { readonly basisDays: number }): string =>
  `at the rate of the last ${plural(basisDays, 'day')}`;

export function describeOutlook({ forecast, hasEnoughHistory }: Outlook, nowMs: number): string {
  if (forecast) return `full in ${formatTimeLeft(forecast.fullAtMs - nowMs)}, ${describeBasis(forecast)}`;
  return hasEnoughHistory ? 'no steady growth fills it within a year' : 'too little history for a forecast';
}

export const titleOfSubject = ({ kind, name }: Subject, probeTitles: ReadonlyMap<string, string>): string =>
  kind === 'probe' ? (probeTitles.get(name) ?? name) : name;

/** The names in the archive have their project. */
export const inWordsOf = ({ hasLoneProject }: { readonly hasLoneProject: boolean }, text: string): string =>
  hasLoneProject ? withoutDefaultProject(text) : text;

const lossWords = { down: '', planned: 'stopped as planned: ', unknown: 'state unknown: ' };

export const MAX_AFFECTED_NAMES = 3;

export interface AffectedList {
  /** Precedes the names, or replaces them. */
  readonly prefix: string;
  readonly subjects: readonly (Subject & { readonly title: string })[];
}

type WithAffected = { readonly affected?: readonly Affected[] | undefined };

/**
 * The subjects with the worst loss, services first.
 * @param isSought selects names, such as those that a filter has found. It is ignored if it selects none.
 */
export function listAffected(
  { affected = [] }: WithAffected,
  probeTitles: ReadonlyMap<string, string>,
  isSought = (_: Subject) => false,
): AffectedList {
  const all = affected.flatMap(({ condition, kind, names }) => names.map((name) => ({ condition, kind, name })));
  const { condition } = all.find(isSought) ?? all[0] ?? {};
  const rank = (one: Subject) => (isSought(one) ? 0 : one.kind === 'probe' ? 1 : 2);
  const shown = all.filter((one) => one.condition === condition);
  // A DNS server is one of the instances.
  const others = shown.filter((one) => one.kind !== 'dns' || isSought(one));
  const subjects = (others.length > 0 ? others : shown)
    .sort((a, b) => rank(a) - rank(b))
    .map(({ kind, name }) => ({ kind, name, title: titleOfSubject({ kind, name }, probeTitles) }));
  const instanceCount = new Set(shown.flatMap(({ kind, name }) => (kind === 'instance' ? name : []))).size;
  if (condition === 'planned' && instanceCount > 2 && !all.some(isSought))
    return { prefix: `${instanceCount} instances stopped as planned`, subjects: [] };
  // The title of a probe already names its instance.
  const first = subjects.slice(0, MAX_AFFECTED_NAMES);
  const unnamed = subjects.filter(({ title }) => !first.some((other) => other.title.endsWith(` of ${title}`)));
  const byTitle = new Map(unnamed.map((subject) => [subject.title, subject]));
  return { prefix: condition ? lossWords[condition] : '', subjects: [...byTitle.values()] };
}

/** Empty if nothing was affected. */
export function describeAffected(entry: WithAffected, probeTitles: ReadonlyMap<string, string>): string {
  const { prefix, subjects } = listAffected(entry, probeTitles);
  const titles = subjects.map(({ title }) => title);
  return prefix + enumerate(titles, MAX_AFFECTED_NAMES);
}
