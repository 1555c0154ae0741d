import type { Logger } from 'pino';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import type { ShiftTime } from '../../engine/clock.ts';
import type { FactsView } from '../../engine/insight.ts';
import type { SystemEvent } from '../../model/events/event.ts';
import { trackFailedStarts, withFailedStarts } from '../../model/events/failed-starts.ts';
import { gatewayMessages } from '../../model/events/gateways.ts';
import type { InstanceRecord } from '../../model/events/instance-records.ts';
import { MAX_EVENT_AGE_MS, mergeMessages } from '../../model/events/merge.ts';
import { listMessages } from '../../model/events/messages.ts';
import { type Stop, trackStops, withStops } from '../../model/events/stops.ts';
import { currentList, knownList } from '../../model/known-list.ts';
import { type InstanceStop, lxdFacts } from '../../sources/lxd/facts.ts';
import type { GatewayFacts } from '../../sources/ovn/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { FileFailures } from '../store/stored-file.ts';
import type { StoredEvents } from './file.ts';
import { readEvents, readStops, writeEvents, writeStops } from './file.ts';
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
  readonly #log: Logger;
  readonly #isWriter: boolean;
  readonly #previews = new WeakMap<FactsView, { readonly state: State; readonly facts: FactsView }>();
  #state: State = { events: [], failedStarts: [], stops: [], messageIds: new Set(), gateways: [] };
  #written: StoredEvents | undefined = this.#state;
  #writtenStops: readonly Stop[] | undefined = this.#state.stops;
  #stateFile: string | undefined;

  constructor(log: Logger, isWriter: boolean) {
    this.#log = log;
    this.#isWriter = isWriter;
    this.failures = new FileFailures(log);
  }

  /** The events at the new place take precedence. If it has none, the present ones move there. */
  storeBeside(stateFile: string): void {
    if (stateFile === this.#stateFile) return;
    this.#stateFile = stateFile;
    const stored = readEvents(stateFile, this.#log, this.#isWriter);
    const stops = readStops(stateFile, this.#log, this.#isWriter);
    this.#state = { ...this.#state, ...stored, stops: stops ?? this.#state.stops, messageIds: new Set() };
    this.#writtenStops = stops ?? (this.#state.stops.length === 0 ? this.#state.stops : undefined);
    this.#written = stored ?? (this.#state.events.length === 0 ? this.#state : undefined);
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

  /** @returns the newest event first */
  update(facts: FactsView, findings: readonly DatedFinding[], nowMs: number): readonly SystemEvent[] {
    const { state } = this.#preview(facts, nowMs);
    const events = markExplained(state.events, findings);
    this.#state = { ...state, events };
    const stateFile = this.#isWriter ? this.#stateFile : undefined;
    const hasChanged = events !== this.#written?.events || state.failedStarts !== this.#written.failedStarts;
    if (stateFile !== undefined && hasChanged) {
      this.failures.attempt('write the events', () => writeEvents(stateFile, this.#state));
      this.#written = this.#state;
    }
    if (stateFile !== undefined && state.stops !== this.#writtenStops) {
      this.failures.attempt('write the stops of instances', () => writeStops(stateFile, this.#state.stops));
      this.#writtenStops = state.stops;
    }
    return events;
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
