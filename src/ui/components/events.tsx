import { plural } from '../../checks/framework/finding.ts';
import type { SystemEvent } from '../../model/events/event.ts';
import { eventLevels } from '../../model/events/event.ts';
import { instancesByName } from '../../model/instances/index-of-instances.ts';
import type { Thing } from '../../model/things.ts';
import { inWordsOf } from '../../report/words.ts';
import { formatCount } from '../../usage/format.ts';
import { unexplainedErrors } from '../../verdict/events/relations.ts';
import { partsOfThing } from '../../verdict/incidents/states/parts.ts';
import type { Page } from '../context.ts';
import { usePage } from '../context.ts';
import { urlOfThing, withQuery } from '../urls.ts';
import { joined, Link, More, State, Time } from './basics.tsx';
import type { Column } from './table.tsx';
import { Table } from './table.tsx';

const looks = { error: 'broken', warning: 'degraded', info: 'info' } as const;

function ThingLink({ event }: { readonly event: SystemEvent }) {
  const page = usePage();
  const name = event.name === 'cluster' ? (page.onlyServer ?? event.name) : inWordsOf(page, event.name);
  return <Link to={urlOfEvent(page, event)}>{name}</Link>;
}

/** An event outlasts its thing. */
function urlOfEvent({ facts }: Page, { member, name, part, thing }: SystemEvent): string {
  if (thing.kind === 'instance' && !instancesByName(facts).has(name)) return withQuery('history', { q: name });
  return urlOfThing(facts, { subject: thing, part, ...(member && { member }) });
}

const repetitions = ({ count, firstAtMs }: SystemEvent) =>
  count > 1 && [`${formatCount(count)} times since `, <Time atMs={firstAtMs} />];

const columns: readonly Column<SystemEvent>[] = [
  { title: 'Time', value: ({ atMs }) => atMs, cell: ({ atMs }) => <Time atMs={atMs} /> },
  {
    title: 'Level',
    kind: 'text',
    isExtra: true,
    value: ({ level }) => eventLevels.indexOf(level),
    cell: ({ level }) => <State look={looks[level]}>{level}</State>,
  },
  { title: 'Name', value: ({ name }) => name, cell: (event) => <ThingLink event={event} /> },
  {
    title: 'Message',
    kind: 'prose',
    value: ({ text }) => text,
    cell: (event) => [event.text, event.count > 1 && <span class="soft"> · {repetitions(event)}</span>],
  },
  { title: 'Source', kind: 'text', isExtra: true, value: ({ source }) => source },
];

/** A table of the events that belong on a page. Nothing is rendered if there are none. */
export function Events({
  of,
  pageSize = 5,
}: {
  readonly of: Thing | ((event: SystemEvent) => boolean);
  readonly pageSize?: number;
}) {
  const { events, facts } = usePage();
  const ids = typeof of === 'function' ? [] : [of, ...partsOfThing(facts, of)].map(({ id }) => id);
  return (
    <Table
      id="events"
      title="Events"
      rows={events.filter(typeof of === 'function' ? of : ({ thing }) => ids.includes(thing.id))}
      columns={columns}
      pageSize={pageSize}
      textOf={({ level, member = '', name, source, text }) => `${name} ${member} ${source} ${level} ${text}`}
    />
  );
}

const MAX_ROWS = 8;

export const EventRows = ({ events }: { readonly events: readonly SystemEvent[] }) => (
  <ul class="rows">
    {events.slice(0, MAX_ROWS).map((event) => (
      <li>
        <div class="text">
          <ThingLink event={event} />{' '}
          <span class="soft">
            {joined([<Time atMs={event.atMs} />, `${event.level} from ${event.source}`, repetitions(event)], ' · ')}
          </span>
          <p>{event.text}</p>
        </div>
      </li>
    ))}
    {events.length > MAX_ROWS && (
      <li>
        <More to="history#events">{events.length - MAX_ROWS} more in the history</More>
      </li>
    )}
  </ul>
);

/** Shows the kinds of faults that no check knows. They do not affect the state. */
export function UnexplainedErrors() {
  const { atMs, events } = usePage();
  const errors = unexplainedErrors(events, atMs);
  if (errors.length === 0) return null;
  return (
    <details class="card more" id="errors">
      <summary>{plural(errors.length, 'error')} in the last 24 hours, not linked to any fault</summary>
      <EventRows events={errors} />
    </details>
  );
}
