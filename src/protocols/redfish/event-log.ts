import { expandPath, isExpanded, nextPageOf, type RedfishReader, type ReportError } from './reader.ts';
import { keyOf, linkOf, listOf, numberOf, pathOf, type Resource, textOf } from './resource.ts';

/** Number of entries in a log with `ok`, `warning`, `critical` or `unknown` severity. */
export interface LogSeverity {
  readonly log: string;
  readonly severity: string;
  readonly entries: number;
}

const severities = ['ok', 'warning', 'critical'] as const;

/** Logs are checked for new entries only this often, because each log needs at least one slow request. */
const INTERVAL_MS = 300_000;
/** Maximum number of requests for further entries per call of `read`. A long log takes several calls. */
const REQUESTS_PER_CALL = 10;
const MAX_CALL_MS = 3000;

/** True for logs with hardware events, false for audit, lifecycle and task logs. */
const isEventLog = (service: Resource): boolean =>
  /^(sel|log\d*$|event|system|iml|platformlog|activelog)/i.test(textOf(service, 'Id', 'Name') ?? '');

/** Reads the event logs of managers and systems. Reports severities after the complete log was read. */
export class EventLogs {
  readonly #reader: RedfishReader;
  readonly #now: () => number;
  /** Includes logs that could not be read last time. */
  readonly #logsByPath = new Map<string, EventLog>();
  #readableLogs: readonly EventLog[] = [];
  #listedAt = Number.NEGATIVE_INFINITY;

  constructor(reader: RedfishReader, now: () => number) {
    this.#reader = reader;
    this.#now = now;
  }

  /**
   * Returns the number of entries in the first log, and the severities of all logs that were read completely. Undefined
   * if no log is readable.
   */
  async read(owners: readonly Resource[], signal: AbortSignal, reportError: ReportError) {
    const startedAt = this.#now();
    if (startedAt - this.#listedAt >= INTERVAL_MS) {
      this.#readableLogs = await this.#listLogs(owners, signal, reportError);
      this.#listedAt = startedAt;
    }
    let remaining = REQUESTS_PER_CALL;
    const mayRequest = () => remaining-- > 0 && this.#now() - startedAt < MAX_CALL_MS;
    for (const log of this.#readableLogs) await log.continueRead(this.#reader, signal, reportError, mayRequest);
    const [first] = this.#readableLogs;
    return first && { entries: first.entries, severities: this.#readableLogs.flatMap((log) => log.severities) };
  }

  async #listLogs(owners: readonly Resource[], signal: AbortSignal, reportError: ReportError): Promise<EventLog[]> {
    const logs: EventLog[] = [];
    for (const owner of owners) {
      const services = await this.#reader.readCollection(linkOf(owner, 'LogServices'), signal, reportError);
      for (const service of services.filter(isEventLog)) {
        const path = linkOf(service, 'Entries');
        const firstPage = await this.#reader.read(path, signal, reportError);
        if (!firstPage || path === undefined) continue;
        const log = this.#logsByPath.get(keyOf(path)) ?? new EventLog(this.#uniqueNameOf(service));
        // Manager and system can share a log.
        if (logs.includes(log)) continue;
        this.#logsByPath.set(keyOf(path), log);
        log.startRead(firstPage, this.#reader.expands);
        logs.push(log);
      }
    }
    return logs;
  }

  /** Managers and systems can have logs with the same name. */
  #uniqueNameOf(service: Resource): string {
    const name = textOf(service, 'Id', 'Name') ?? '';
    const sameNames = [...this.#logsByPath.values()].filter((log) => log.name.replace(/#\d+$/, '') === name).length;
    return sameNames === 0 ? name : `${name}#${sameNames + 1}`;
  }
}

/** A request for a page of a log, or for an entry that is only linked. */
interface PendingRequest {
  readonly path: string;
  readonly isPage: boolean;
  /** Requests to make if this one fails. */
  readonly fallback?: readonly PendingRequest[];
}

/** One complete read of a log. */
interface LogRead {
  /** Entry count, first and last entry when the read started, to detect changes. */
  readonly state: string;
  readonly requests: PendingRequest[];
  readonly counts: Map<string, number>;
  entries: number;
}

class EventLog {
  entries = 0;
  severities: readonly LogSeverity[] = [];
  readonly name: string;
  /** Severity of entries that are read one by one. They do not change, so each is read once. */
  readonly #severityByPath = new Map<string, string>();
  #current: LogRead | undefined;
  /** `state` of the last complete read. */
  #lastState = '';
  /** Whether the request for a page failed. It is repeated after the next `startRead`. */
  #hasFailed = false;

  constructor(name: string) {
    this.name = name;
  }

  /** Processes the first page. Continues the current read unless the log was cleared. */
  startRead(firstPage: Resource, expands: boolean): void {
    const pageEntries = listOf(firstPage, 'Members');
    const entries = numberOf(firstPage, 'Members@odata.count') ?? pageEntries.length;
    if (entries < this.entries) this.#reset();
    this.entries = entries;
    this.#hasFailed = false;
    const state = JSON.stringify([entries, pageEntries[0], pageEntries.at(-1)]);
    const isComplete = pageEntries.length >= entries && pageEntries.every(isExpanded);
    if (!isComplete && (this.#current || state === this.#lastState)) return;
    const current: LogRead = { state, requests: [], counts: new Map(), entries: 0 };
    this.#current = current;
    this.#addPage(current, firstPage);
    const path = pathOf(firstPage);
    // Requests all entries at once if the BMC supports it.
    if (!expands || path === undefined || current.entries > 0 || current.requests.length === 0) return;
    current.requests.push({ path: expandPath(path), isPage: true, fallback: current.requests.splice(0) });
  }

  async continueRead(
    reader: RedfishReader,
    signal: AbortSignal,
    reportError: ReportError,
    mayRequest: () => boolean,
  ): Promise<void> {
    const current = this.#current;
    if (!current || this.#hasFailed) return;
    while (current.requests.length > 0 && current.entries < this.entries) {
      if (!mayRequest()) return;
      const request = current.requests[0] as PendingRequest;
      const { fallback, isPage, path } = request;
      const resource = await reader.read(path, signal, fallback ? () => undefined : reportError);
      this.#hasFailed = !resource && !fallback && isPage;
      if (this.#hasFailed) return;
      current.requests.shift();
      this.#addResponse(current, request, resource);
    }
    this.#current = undefined;
    this.#lastState = current.state;
    this.severities = current.entries < this.entries ? [] : this.#group(current);
  }

  #addResponse(current: LogRead, request: PendingRequest, resource: Resource | undefined): void {
    if (!resource && request.fallback) current.requests.unshift(...request.fallback);
    else if (request.isPage) this.#addPage(current, resource ?? {});
    else {
      // The severity of unreadable entries is unknown.
      const severity = severityOf(resource ?? {});
      if (resource) this.#severityByPath.set(request.path, severity);
      count(current, severity);
    }
  }

  #addPage(current: LogRead, page: Resource): void {
    const pageEntries = listOf(page, 'Members');
    for (const entry of pageEntries) {
      const path = pathOf(entry);
      const severity = this.#severityByPath.get(path ?? '') ?? (isExpanded(entry) ? severityOf(entry) : undefined);
      if (severity !== undefined) count(current, severity);
      else if (path !== undefined) current.requests.push({ path, isPage: false });
    }
    const next = nextPageOf(page);
    if (next !== undefined && pageEntries.length > 0) current.requests.push({ path: next, isPage: true });
  }

  /** Many BMCs return entries without a severity. These are counted as `unknown`. */
  #group({ counts, entries }: LogRead): LogSeverity[] {
    const known = severities.map((severity) => ({ log: this.name, severity, entries: counts.get(severity) ?? 0 }));
    const unknown = entries - known.reduce((sum, group) => sum + group.entries, 0);
    return unknown > 0 ? [...known, { log: this.name, severity: 'unknown', entries: unknown }] : known;
  }

  #reset(): void {
    this.#current = undefined;
    this.#lastState = '';
    this.#severityByPath.clear();
    this.severities = [];
  }
}

function count(current: LogRead, severity: string): void {
  current.entries++;
  current.counts.set(severity, (current.counts.get(severity) ?? 0) + 1);
}

const severityOf = (entry: Resource): string => textOf(entry, 'Severity', 'MessageSeverity')?.toLowerCase() ?? '';
