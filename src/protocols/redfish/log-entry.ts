import { type Meaning, meaningOf } from './message-ids.ts';
import { pathOf, type Resource, textOf } from './resource.ts';

/** An entry with the severity `warning` or `critical`, or one about a stop of the server. */
export interface RedfishEntry {
  /** Identifies the entry. Some BMCs renumber their entries when they drop the oldest one. */
  readonly key: string;
  readonly severity: string;
  readonly message: string;
  /** `EntryCode`, such as `Deassert`. */
  readonly code: string;
  readonly meaning?: Meaning | undefined;
  /** By the clock of the BMC. NaN if it is unknown. */
  readonly createdMs: number;
}

/** Called once for each entry. @param isNew whether it was written after the first read */
export type OnRedfishEntry = (entry: RedfishEntry, isNew: boolean) => void;

export interface EntrySummary {
  readonly severity: string;
  readonly entry?: RedfishEntry;
}

/** Some BMCs log it with the severity OK. */
const watchdogAction = /watchdog.{0,60}(hard reset|reset the system|power cycle)/i;

/** Drops the texts of harmless entries. They include the logins of rackwatch and of other users. */
export function summarizeEntry(resource: Resource): EntrySummary {
  const severity = textOf(resource, 'Severity', 'MessageSeverity')?.toLowerCase() ?? '';
  const created = textOf(resource, 'Created', 'EventTimestamp');
  const message = textOf(resource, 'Message', 'MessageId') ?? 'an entry without a message';
  const meaning = meaningOf(resource);
  const isStop = meaning ? meaning !== 'minor' && meaning !== 'other' : watchdogAction.test(message);
  if (severity !== 'critical' && severity !== 'warning' && !isStop) return { severity };
  const key = `${created ?? textOf(resource, 'Id') ?? pathOf(resource)} ${message}`;
  const code = textOf(resource, 'EntryCode') ?? '';
  return { severity, entry: { key, severity, message, code, meaning, createdMs: Date.parse(created ?? '') } };
}
