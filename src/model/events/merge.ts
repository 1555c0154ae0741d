import { systemMessage } from '../../engine/plain-text.ts';
import { DAY_MS } from '../../engine/units.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import type { Message, SystemEvent } from './event.ts';

export const MAX_EVENT_AGE_MS = 30 * DAY_MS;
/** The limit applies to each source and level separately, so that a flood of warnings cannot push out errors. */
const MAX_EVENTS = 100;
const MAX_EVENTS_OF_THING = 20;

/**
 * Matches times, durations, random ids, and numbers that are not part of a name such as `osd.3`, `web-1` or an IP
 * address.
 */
const variable =
  /\d{4}-\d\d-\d\dT\S+|osd_op\(.*\)|(?<![\w.-])\d+(\.\d+)?m?s\b|(?<![\w.-])\d+(\.\d{3,})?(?![\w.])|[\da-f][\da-f-]{7,}/g;

/** Repetitions of a message have the same key. BMC messages keep their numbers, which identify the hardware part. */
const keyOf = ({ source, text, thing }: Pick<Message, 'source' | 'text' | 'thing'>): string =>
  `${source} ${thing.id} ${source === bmcFacts.source ? text : text.replaceAll(variable, '#')}`;

/**
 * Merges the messages that are not counted yet into the events. `added` has the last new message of each event.
 * @param messages oldest first within each source
 * @returns the newest event first
 */
export function mergeMessages(known: readonly SystemEvent[], messages: readonly Message[], nowMs: number) {
  const events = new Map(known.map((event) => [keyOf(event), event]));
  const isRecent = ({ atMs }: Pick<Message, 'atMs'>) => nowMs - atMs < MAX_EVENT_AGE_MS;
  const recent = messages.filter(isRecent).map((message) => ({ ...message, text: systemMessage(message.text) }));
  const added: Message[] = [];
  for (const [key, repetitions] of Map.groupBy(recent, keyOf)) {
    const event = events.get(key);
    const newMessages = event ? messagesAfter(event, repetitions) : repetitions;
    const [first, last] = [newMessages[0], newMessages.at(-1)];
    if (!first || !last) continue;
    const { failedStart: _, ...fields } = last;
    const count = Math.max((event?.count ?? 0) + newMessages.length, last.count ?? 0);
    // An event from a clock that is ahead would not expire.
    const times = { atMs: Math.min(last.atMs, nowMs), firstAtMs: event?.firstAtMs ?? Math.min(first.atMs, nowMs) };
    events.set(key, { ...fields, ...times, count, isExplained: false });
    added.push(last);
  }
  return { events: newest([...events.values()].filter(isRecent), MAX_EVENTS_OF_THING, ({ thing }) => thing.id), added };
}

/**
 * Young instances have their own limit, so that jobs cannot push out the events of anything that lasts.
 * @returns `events` itself if nothing has changed
 */
export function limitEvents(events: readonly SystemEvent[], isYoung: (instance: string) => boolean) {
  const marked = events.map((event) => {
    if (event.thing.kind !== 'instance' || event.isYoung === false) return event;
    const isStillYoung = isYoung(event.name);
    return isStillYoung === event.isYoung ? event : { ...event, isYoung: isStillYoung };
  });
  const kept = newest(marked, MAX_EVENTS, (event) => `${event.source} ${event.isYoung === true}`);
  const known = new Set(events);
  return kept.length === events.length && kept.every((event) => known.has(event)) ? events : kept;
}

/** The newest events of each group and level, the newest first. */
function newest(events: readonly SystemEvent[], max: number, groupOf: (event: SystemEvent) => string) {
  const newestFirst = (a: SystemEvent, b: SystemEvent) => b.atMs - a.atMs;
  const groups = Map.groupBy(events, (event) => `${event.level} ${groupOf(event)}`);
  return [...groups.values()].flatMap((group) => group.sort(newestFirst).slice(0, max)).sort(newestFirst);
}

/** Finds the new messages by id if possible, because a clock can be set back. */
function messagesAfter(event: SystemEvent, messages: readonly Message[]): readonly Message[] {
  const index = messages.findLastIndex(({ id }) => id === event.id);
  return index >= 0 ? messages.slice(index + 1) : messages.filter(({ atMs }) => atMs > event.atMs);
}
