import type { Logger } from 'pino';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import type { ShiftTime } from '../../engine/clock.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { SystemEvent } from '../../model/events/event.ts';
import { trackFailedStarts, withFailedStarts } from '../../model/events/failed-starts.ts';
import { gatewayMessages } from '../../model/events/gateways.ts';
import type { InstanceRecord } from '../../model/events/instance-records.ts';
import { limitEvents, MAX_EVENT_AGE_MS, mergeMessages } from '../../model/events/merge.ts';
import { listMessages } from '../../model/events/messages.ts';
import { type Stop, trackStops, withStops } from '../../model/events/stops.ts';
import { currentList, knownList } from '../../model/known-list.ts';
import { type InstanceStop, lxdFacts } from '../../sources/lxd/facts.ts';
import type { GatewayFacts } from '../../sources/ovn/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { FileFailures } from '../store/stored-file.ts';
import type { FileUser } from '../store/versioned-file.ts';
import { type EventFiles, openEventFiles, type StoredEvents, writeInArchive } from './file.ts';
import { markExplained } from './relations.ts';

interface State extends StoredEvents {
  readonly stops: readonly Stop[];
  /** The messages and stops of the last read. Most reads bring no other. */
  readonly messageIds: ReadonlySet<string>;
  readonly gateways: readonly GatewayFacts[];
}

/** Collects the messages of the systems, and keeps them across restarts. Only `update` changes the list. */
export class EventList {
  readonly failures: FileFailures;
  readonly #user: FileUser;
  readonly #previews = new WeakMap<FactsView, { readonly state: State; readonly facts: FactsView }>();
  #state: State = { events: [], failedStarts: [], stops: [], messageIds: new Set(), gateways: [] };
  #written: StoredEvents | undefined = this.#state;
  #writtenStops: readonly Stop[] | undefined = this.#state.stops;
  #files: EventFiles | undefined;

  constructor(log: Logger, isWriter: boolean) {
    this.failures = new FileFailures(log);
    this.#user = { log, isWriter, failures: this.failures };
  }

  /** Set while one of the files can't be read. */
  get isUnread(): boolean {
    return this.#files !== undefined && (this.#files.events.isUnread || this.#files.stops.isUnread);
  }

  /** The events at the new place take precedence. If it has none, the present ones move there. */
  storeBeside(stateFile: string): void {
    if (stateFile === this.#files?.stateFile) return;
    this.#files = openEventFiles(stateFile, this.#user);
    const stored = this.#files.events.read((late) => this.#addEarlier(late));
    const stops = this.#files.stops.read((late) => this.#addEarlier(late))?.stops;
    this.#state = { ...this.#state, ...stored, stops: stops ?? this.#state.stops, messageIds: new Set() };
    this.#writtenStops = stops ?? (this.#state.stops.length === 0 ? this.#state.stops : undefined);
    this.#written = stored ?? (this.#state.events.length === 0 ? this.#state : undefined);
  }

  /** For a file that was unreadable at first. What has happened since takes precedence. */
  #addEarlier({ events = [], failedStarts = [], stops = [] }: Partial<State>): void {
    const state = this.#state;
    const instanceOf = ({ instance }: InstanceRecord) => instance;
    this.#state = {
      ...state,
      events: union(events, state.events, ({ id, thing }) => `${thing.id} ${id}`).sort((a, b) => b.atMs - a.atMs),
      failedStarts: union(failedStarts, state.failedStarts, instanceOf),
      stops: union(stops, state.stops, instanceOf),
    };
  }

  /** The other times are from the clocks of the monitored systems. */
  followClock(shiftTime: ShiftTime): void {
    const shift = <R extends InstanceRecord>(records: readonly R[]) =>
      records.length === 0
        ? records
        : records.map((record) => ({ ...record, noticedAtMs: shiftTime(record.noticedAtMs) }));
    this.#state = { ...this.#state, stops: shift(this.#state.stops), failedStarts: shift(this.#state.failedStarts) };
  }

  /** Adds what only the events show: why instances do not run. */
  complete(facts: FactsView, nowMs: number): FactsView {
    return this.#preview(facts, nowMs).facts;
  }

  /** @param isYoung whether an instance is in its first day. @returns the newest event first */
  update(
    facts: FactsView,
    findings: readonly DatedFinding[],
    nowMs: number,
    isYoung: (name: string) => boolean,
  ): readonly SystemEvent[] {
    const { state } = this.#preview(facts, nowMs);
    const events = markExplained(limitEvents(state.events, isYoung), findings);
    this.#state = { ...state, events };
    if (this.#files && this.#user.isWriter) this.#save(this.#files);
    return events;
  }

  #save({ stateFile, ...files }: EventFiles): void {
    const { events, failedStarts, stops } = this.#state;
    const hasChanged = events !== this.#written?.events || failedStarts !== this.#written.failedStarts;
    if (hasChanged && writeInArchive(stateFile, files.events, { events, failedStarts })) this.#written = this.#state;
    if (stops !== this.#writtenStops && writeInArchive(stateFile, files.stops, { stops })) this.#writtenStops = stops;
  }

  #preview(facts: FactsView, nowMs: number) {
    const known = this.#previews.get(facts);
    if (known) return known;
    const state = advance(this.#state, facts, nowMs);
    const preview = { state, facts: withFailedStarts(withStops(facts, state.stops), state.failedStarts) };
    this.#previews.set(facts, preview).set(preview.facts, preview);
    return preview;
  }
}

const union = <T>(earlier: readonly T[], later: readonly T[], keyOf: (item: T) => string): T[] => [
  ...new Map([...earlier, ...later].map((item) => [keyOf(item), item])).values(),
];

const idOfStop = ({ atMs, instance }: InstanceStop): string => `${instance} ${atMs}`;

function advance(state: State, facts: FactsView, nowMs: number): State {
  const messages = [...listMessages(facts), ...gatewayMessages(facts, state.gateways, nowMs)];
  const ids = messages.map(({ id, thing }) => `${thing.id} ${id}`);
  const hasExpired = nowMs - (state.events.at(-1)?.atMs ?? nowMs) >= MAX_EVENT_AGE_MS;
  const { added, events } =
    hasExpired || ids.some((id) => !state.messageIds.has(id))
      ? mergeMessages(state.events, messages, nowMs)
      : { added: [], events: state.events };
  const stops = knownList(facts, lxdFacts, 'stops') ?? [];
  const newStops = stops.filter((stop) => !state.messageIds.has(idOfStop(stop)));
  return {
    events,
    stops: trackStops(state.stops, newStops, { facts, nowMs }),
    failedStarts: trackFailedStarts(state.failedStarts, added, { facts, nowMs }),
    messageIds: new Set([...ids, ...stops.map(idOfStop)]),
    gateways: currentList(facts, ovnFacts, 'gateways'),
  };
}
