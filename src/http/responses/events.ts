import { eventsOfIncident, unexplainedErrors } from '../../verdict/events/relations.ts';
import type { LatestResult } from '../../verdict/records.ts';

/** An entry of `events` in the body of `/api/events`. Times are Unix milliseconds. */
export interface EventResponse {
  /** The last repetition, and the first. */
  readonly atMs: number;
  readonly firstAtMs: number;
  readonly count: number;
  readonly source: string;
  readonly level: 'error' | 'warning' | 'info';
  readonly thing: string;
  readonly name: string;
  readonly member?: string | undefined;
  readonly text: string;
  /** Whether a fault or a maintenance has explained it. */
  readonly isExplained: boolean;
  /** The keys of the current incidents that it concerns or precedes. */
  readonly incidents: readonly string[];
}

export interface EventsResponse {
  /** Number of the errors of the last day that no finding explains. */
  readonly unexplainedErrors: number;
  readonly events: readonly EventResponse[];
}

const MAX_INCIDENTS = 50;

export function toEventsResponse(result: LatestResult | undefined): EventsResponse {
  const { events = [], input, verdict } = result ?? {};
  const related = (verdict?.incidents ?? []).slice(0, MAX_INCIDENTS).map((incident) => ({
    key: incident.key,
    events: new Set(input && eventsOfIncident(events, incident, input.facts)),
  }));
  return {
    unexplainedErrors: unexplainedErrors(events, input?.nowMs ?? 0).length,
    events: events.map((event): EventResponse => {
      const { atMs, count, firstAtMs, isExplained, level, member, name, source, text, thing } = event;
      const incidents = related.flatMap((one) => (one.events.has(event) ? one.key : []));
      return { atMs, firstAtMs, count, source, level, thing: thing.id, name, member, text, isExplained, incidents };
    }),
  };
}
