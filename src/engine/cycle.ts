import { setMaxListeners } from 'node:events';
import { raceAbort } from './abort.ts';
import { cleanTexts } from './clean-text.ts';
import { codeOf, describeError, ExpectedRefusal, OutOfServiceError, SourceError } from './errors.ts';
import { createMemory, type Memory } from './memory.ts';
import { protectReservedNames } from './reserved-names.ts';
import { type CollectorOutcome, type CollectorRead, failedRead, type Snapshot, withReads } from './snapshot.ts';
import type { Collector, Io, TargetSettings } from './source.ts';
import { SampleBuffer } from './text/sample-buffer.ts';
import { SeriesLimit, type SeriesLimitSettings } from './text/series-limit.ts';

/** The subset of `TargetInput` that a cycle needs. */
export interface CycleInput<Client> extends Io {
  readonly source: { readonly name: string; readonly collectors: readonly Collector<Client, object>[] };
  readonly spec: { readonly name: string; readonly client: Client };
  readonly settings: Pick<TargetSettings, 'timeout'> & SeriesLimitSettings & Record<string, unknown>;
  readonly memory?: Memory;
  readonly wasShortOfCpu?: (() => boolean) | undefined;
}

/** Runs the collectors of a target concurrently. If one fails, only its samples and facts are missing. */
export async function runCycle<Client>(
  input: CycleInput<Client>,
  collectors = input.source.collectors,
): Promise<Snapshot> {
  const { clock, settings, source, spec } = input;
  const startedAt = clock.monotonic();
  const deadline = startDeadline(settings.timeout);
  const limit = new SeriesLimit(settings);
  const results = await Promise.all(
    collectors.map((collector) => runCollector(collector, input, limit, deadline.signal)),
  );
  const reads = results.map(({ read }) => read);
  // If a collector failed, keep the timer, so that it aborts any requests that the collector left running.
  if (reads.every(({ families }) => families)) deadline.clear();
  const takenAt = clock.monotonic();
  const snapshot = {
    source: source.name,
    target: spec.name,
    takenAt,
    durationSeconds: (takenAt - startedAt) / 1000,
    outcomes: results.map(({ outcome }) => outcome),
    droppedSeries: limit.droppedSeries,
    texts: reads.flatMap(({ families }) => families ?? []),
  };
  return withReads(snapshot, reads);
}

function startDeadline(timeoutMs: number): { readonly signal: AbortSignal; clear(): void } {
  const controller = new AbortController();
  // Node warns of a leak above ten listeners, but every request adds a listener to this signal.
  setMaxListeners(0, controller.signal);
  const abort = () => controller.abort(new DOMException('the collection timed out', 'TimeoutError'));
  const timer = setTimeout(abort, timeoutMs).unref();
  return { signal: controller.signal, clear: () => clearTimeout(timer) };
}

interface CollectorResult {
  readonly outcome: CollectorOutcome;
  readonly read: CollectorRead;
}

type FailedItem = { readonly item: string; readonly error: unknown };

async function runCollector<Client>(
  collector: Collector<Client, object>,
  input: CycleInput<Client>,
  limit: SeriesLimit,
  signal: AbortSignal,
): Promise<CollectorResult> {
  const { clock, log, memory = createMemory(), settings, spec } = input;
  const buffer = new SampleBuffer(limit);
  const { failedItems, reportItemError, reportUnread, unreadOf } = trackItems();
  const startedAt = clock.monotonic();
  const baseOutcome = () => ({
    collector: collector.name,
    durationSeconds: (clock.monotonic() - startedAt) / 1000,
    duplicates: buffer.duplicates,
    provesReachable: collector.provesReachable ?? true,
  });
  try {
    const family = protectReservedNames(input.source.collectors, collector, buffer.family);
    const { client } = spec;
    const work = collector.collect({
      client,
      config: settings,
      signal,
      emit: buffer.emit,
      family,
      memory,
      wasShortOfCpu: input.wasShortOfCpu,
      reportItemError,
      reportUnread,
      log,
      clock,
    });
    // All names of monitored systems enter here, and as labels in `emit`.
    const facts = cleanTexts(await withinDeadline(work, signal, settings.timeout)) ?? {};
    for (const name of buffer.nonNumericMetrics)
      reportItemError(name, new SourceError('protocol', 'the value is not a number'), []);
    const { entryKeys = {}, name } = collector;
    const read = { collector: name, entryKeys, facts, families: buffer.seal(), ...unreadOf(facts) };
    return { outcome: { ...baseOutcome(), ...describeFailedItems(failedItems) }, read };
  } catch (thrown) {
    const error = asProtocolError(thrown);
    const isExpected = error instanceof ExpectedRefusal;
    const failure = { code: codeOf(error), message: describeError(error), ...(isExpected && { isExpected }) };
    const read = error instanceof OutOfServiceError ? { ...failedRead(collector), unread: [] } : failedRead(collector);
    return { outcome: { ...baseOutcome(), failure }, read };
  }
}

/** Collects the items that a collector reports as unread. */
function trackItems() {
  const failedItems: FailedItem[] = [];
  const unreadItems: { readonly item: string; readonly shortLists: readonly string[] | undefined }[] = [];
  const reportUnread = (item: string, shortLists?: readonly string[]): void =>
    void unreadItems.push({ item, shortLists });
  return {
    failedItems,
    reportUnread,
    reportItemError(item: string, error: unknown, shortLists?: readonly string[]): void {
      failedItems.push({ item, error: asProtocolError(error) });
      if (!(error instanceof OutOfServiceError)) reportUnread(item, shortLists);
    },
    unreadOf: (facts: object) => ({
      unread: [...new Set(unreadItems.map(({ item }) => item))],
      shortLists: [...new Set(unreadItems.flatMap(({ shortLists }) => shortLists ?? Object.keys(facts)))],
    }),
  };
}

/** A TypeError in a collector usually means that a field of the response is missing or has an unexpected type. */
function asProtocolError(error: unknown): unknown {
  const isMissingField =
    error instanceof TypeError && /\b(undefined|null|iterable|not a function)\b/.test(error.message);
  return isMissingField ? new SourceError('protocol', 'the response lacks a field', { cause: error }) : error;
}

const MAX_ITEMS_IN_MESSAGE = 5;

function describeFailedItems(items: readonly FailedItem[]): Pick<CollectorOutcome, 'failure' | 'partial'> {
  const [first] = items;
  if (!first) return {};
  const messages = items.slice(0, MAX_ITEMS_IN_MESSAGE).map(({ error, item }) => `${item}: ${describeError(error)}`);
  if (items.length > MAX_ITEMS_IN_MESSAGE) messages.push(`and ${items.length - MAX_ITEMS_IN_MESSAGE} more`);
  return { partial: true, failure: { code: codeOf(first.error), message: messages.join('; ') } };
}

async function withinDeadline<T>(work: Promise<T>, signal: AbortSignal, timeoutMs: number): Promise<T> {
  const timeoutError = () => new SourceError('timeout', `timed out after ${timeoutMs / 1000} s`);
  try {
    return await raceAbort(work, signal, timeoutError);
  } catch (error) {
    // After the deadline, an error about a closed connection is also a timeout.
    if (!signal.aborted || !['closed', 'timeout'].includes(codeOf(error))) throw error;
    throw new SourceError('timeout', (error instanceof SourceError ? error : timeoutError()).message, { cause: error });
  }
}
