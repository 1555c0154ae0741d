import { objectsIn } from '../json.ts';
import type { EntrySummary, OnRedfishEntry, RedfishEntry } from './log-entry.ts';
import { summarizeEntry } from './log-entry.ts';
import {
  expandPath,
  isExpanded,
  missingPageError,
  nextPageOf,
  type RedfishReader,
  type ReportError,
} from './reader.ts';
import { linkOf, numberOf, pathKeyOf, pathOf, type Resource, textOf } from './resource.ts';

/** Number of entries in one log that have one severity: `ok`, `warning`, `critical` or `unknown`. */
export interface LogSeverity {
  readonly log: string;
  readonly severity: string;
  readonly entries: number;
}

const severities = ['ok', 'warning', 'critical'] as const;

/** Logs are checked for new entries only this often, because each log needs at least one slow request. */
const POLL_INTERVAL_MS = 300_000;
/** Limits for one call of `read`, which needs several calls to fetch all entries of a long log. */
const MAX_REQUESTS_PER_CALL = 10;
const MAX_CALL_MS = 3000;

/** True for logs with hardware events, false for audit, lifecycle and task logs. */
const isEventLog = (service: Resource): boolean =>
  /^(sel|log\d*$|event|system|iml|(platform|active|standard)log)/i.test(textOf(service, 'Id', 'Name') ?? '') &&
  // Both logs of a Supermicro have the id `Log1`.
  !/maintenance|audit/i.test(textOf(service, 'Name') ?? '');

/** Reads the event logs of managers and systems. Reports the severities of a log once it is fully read. */
export class EventLogs {
  readonly #reader: RedfishReader;
  readonly #now: () => number;
  readonly #onEntry: OnRedfishEntry;
  /** Includes logs that could not be read last time. */
  readonly #logsByPath = new Map<string, EventLog>();
  #readableLogs: readonly EventLog[] = [];
  #listedAt = Number.NEGATIVE_INFINITY;

  constructor(reader: RedfishReader, now: () => number, onEntry: OnRedfishEntry) {
    this.#onEntry = onEntry;
    this.#reader = reader;
    this.#now = now;
  }

  /**
   * Returns the number of entries in the first log, and the severities of all logs that were read completely. Undefined
   * if no log is readable.
   */
  async read(owners: readonly Resource[], signal: AbortSignal, reportError: ReportError) {
    const startedAt = this.#now();
    if (startedAt - this.#listedAt >= POLL_INTERVAL_MS) {
      this.#readableLogs = await this.#listLogs(owners, signal, reportError);
      this.#listedAt = startedAt;
    }
    let remaining = MAX_REQUESTS_PER_CALL;
    const mayRequest = () => remaining-- > 0 && this.#now() - startedAt < MAX_CALL_MS;
    for (const log of this.#readableLogs) await log.continueRead(this.#reader, signal, reportError, mayRequest);
    const [first] = this.#readableLogs;
    return (
      first && {
        entries: first.entries,
        severities: this.#readableLogs.flatMap((log) => log.severities),
      }
    );
  }

  async #listLogs(owners: readonly Resource[], signal: AbortSignal, reportError: ReportError): Promise<EventLog[]> {
    const logs: EventLog[] = [];
    for (const owner of owners) {
      const services = await this.#reader.readCollection(linkOf(owner, 'LogServices'), signal, reportError);
      for (const service of services.filter(isEventLog)) {
        const path = linkOf(service, 'Entries');
        const firstPage = await this.#reader.read(path, signal, reportError);
        if (!firstPage || path === undefined) continue;
        const log = this.#logsByPath.get(pathKeyOf(path)) ?? new EventLog(this.#uniqueNameOf(service), this.#onEntry);
        // A manager and a system can share a log.
        if (logs.includes(log)) continue;
        this.#logsByPath.set(pathKeyOf(path), log);
        log.startRead(firstPage, this.#reader.usesExpand);
        logs.push(log);
      }
    }
    return logs;
  }

  /** Managers and systems can have logs with the same name. */
  #uniqueNameOf(service: Resource): string {
    const name = textOf(service, 'Id', 'Name') ?? '';
    const nameCount = [...this.#logsByPath.values()].filter((log) => log.name.replace(/#\d+$/, '') === name).length;
    return nameCount === 0 ? name : `${name}#${nameCount + 1}`;
  }
}

/** A request for a page of a log, or for an entry that its page only links to. */
interface PendingRequest {
  readonly path: string;
  readonly isPage: boolean;
  /** Requests to make if this one fails. */
  readonly fallback?: readonly PendingRequest[];
}

/** Progress of one pass over all entries of a log. */
interface LogRead {
  /** The entry count, and the first and last entry of the first page. Used to detect changes of the log. */
  readonly signature: string;
  readonly requests: PendingRequest[];
  readonly counts: Map<string, number>;
  readonly notable: RedfishEntry[];
  /** The entries that were read one by one. */
  readonly byPath: Map<string, EntrySummary>;
  countedEntries: number;
}

class EventLog {
  entries = 0;
  severities: readonly LogSeverity[] = [];
  readonly name: string;
  /** Entries that are read one by one. They do not change, so each is read once. */
  #byPath: ReadonlyMap<string, EntrySummary> = new Map();
  readonly #onEntry: OnRedfishEntry;
  /** The keys of `notable` in the last complete read. */
  #knownKeys: readonly string[] | undefined;
  #currentRead: LogRead | undefined;
  /** `signature` of the last complete read. */
  #lastSignature = '';
  /** A failed request for a page is retried after the next `startRead`. */
  #hasPageFailed = false;

  constructor(name: string, onEntry: OnRedfishEntry) {
    this.#onEntry = onEntry;
    this.name = name;
  }

  /** Processes the first page. A read in progress continues unless the log was cleared or fits on this page. */
  startRead(firstPage: Resource, usesExpand: boolean): void {
    const pageEntries = objectsIn(firstPage, 'Members');
    const entries = numberOf(firstPage, 'Members@odata.count') ?? pageEntries.length;
    if (entries < this.entries) this.#reset();
    this.entries = entries;
    this.#hasPageFailed = false;
    const signature = JSON.stringify([entries, pageEntries[0], pageEntries.at(-1)]);
    const fitsOnFirstPage = pageEntries.length >= entries && pageEntries.every(isExpanded);
    if (!fitsOnFirstPage && (this.#currentRead || signature === this.#lastSignature)) return;
    const current: LogRead = {
      signature,
      requests: [],
      counts: new Map(),
      notable: [],
      byPath: new Map(),
      countedEntries: 0,
    };
    this.#currentRead = current;
    this.#addPage(current, firstPage);
    const path = pathOf(firstPage);
    // Requests all entries at once if the BMC supports it.
    if (!usesExpand || path === undefined || current.countedEntries > 0 || current.requests.length === 0) return;
    current.requests.push({ path: expandPath(path), isPage: true, fallback: current.requests.splice(0) });
  }

  async continueRead(
    reader: RedfishReader,
    signal: AbortSignal,
    reportError: ReportError,
    mayRequest: () => boolean,
  ): Promise<void> {
    const current = this.#currentRead;
    if (!current || this.#hasPageFailed) return;
    while (current.requests.length > 0 && current.countedEntries < this.entries) {
      if (!mayRequest()) return;
      const request = current.requests[0] as PendingRequest;
      const { fallback, isPage, path } = request;
      let failure: unknown;
      const resource = await reader.read(path, signal, (_, error) => {
        failure = error;
      });
      this.#hasPageFailed = !resource && !fallback && isPage;
      if (this.#hasPageFailed) return reportError(path, failure ?? missingPageError(path));
      if (failure && !fallback) reportError(path, failure);
      current.requests.shift();
      this.#addResponse(current, request, resource);
    }
    this.#currentRead = undefined;
    this.#lastSignature = current.signature;
    this.#byPath = current.byPath;
    const isComplete = current.countedEntries >= this.entries;
    this.severities = isComplete ? this.#groupBySeverity(current) : [];
    if (isComplete) this.#reportNewEntries(current);
  }

  /** Compares entries instead of their number, which stays the same if a full log replaces one. */
  #reportNewEntries({ notable }: LogRead): void {
    const known = new Map<string, number>();
    for (const key of this.#knownKeys ?? []) known.set(key, (known.get(key) ?? 0) + 1);
    for (const entry of notable) {
      const remaining = known.get(entry.key) ?? 0;
      if (remaining === 0) this.#onEntry(entry, this.#knownKeys !== undefined);
      else known.set(entry.key, remaining - 1);
    }
    this.#knownKeys = notable.map(({ key }) => key);
  }

  #addResponse(current: LogRead, request: PendingRequest, resource: Resource | undefined): void {
    if (!resource && request.fallback) current.requests.unshift(...request.fallback);
    else if (request.isPage) this.#addPage(current, resource ?? {});
    else {
      // The severity of unreadable entries is unknown.
      const summary = summarizeEntry(resource ?? {});
      if (resource) current.byPath.set(request.path, summary);
      countEntry(current, summary);
    }
  }

  #addPage(current: LogRead, page: Resource): void {
    const pageEntries = objectsIn(page, 'Members');
    for (const entry of pageEntries) {
      const path = pathOf(entry);
      const known = isExpanded(entry) ? undefined : this.#byPath.get(path ?? '');
      if (known) current.byPath.set(path ?? '', known);
      if (known || isExpanded(entry)) countEntry(current, known ?? summarizeEntry(entry));
      else if (path !== undefined) current.requests.push({ path, isPage: false });
    }
    const next = nextPageOf(page);
    if (next !== undefined && pageEntries.length > 0) current.requests.push({ path: next, isPage: true });
  }

  /** Many BMCs return entries without a severity. These are counted as `unknown`. */
  #groupBySeverity({ counts, countedEntries }: LogRead): LogSeverity[] {
    const known = severities.map((severity) => ({ log: this.name, severity, entries: counts.get(severity) ?? 0 }));
    const unknown = countedEntries - known.reduce((sum, group) => sum + group.entries, 0);
    return unknown > 0 ? [...known, { log: this.name, severity: 'unknown', entries: unknown }] : known;
  }

  #reset(): void {
    this.#currentRead = undefined;
    this.#lastSignature = '';
    this.#byPath = new Map();
    this.severities = [];
  }
}

function countEntry(current: LogRead, { entry, severity }: EntrySummary): void {
  if (entry) current.notable.push(entry);
  current.countedEntries++;
  current.counts.set(severity, (current.counts.get(severity) ?? 0) + 1);
}
