import { gridUntil } from '../../archive/means.ts';
import { DAY_MS, MINUTE_MS } from '../../engine/units.ts';
import { MAX_EVENT_AGE_MS } from '../../model/events/merge.ts';
import { formatDuration, formatMinute } from '../../usage/format.ts';
import { ranges } from '../../usage/ring.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { type Children, Link, More, markedLine, Time } from '../components/basics.tsx';
import { EventRows } from '../components/events.tsx';
import { chosenTimeOf, type Page, rangeOf, usePage } from '../context.ts';
import { changeQuery } from '../urls.ts';
import { listBusiest, type Question } from './busiest.tsx';
import { momentOf, momentUrl } from './moment.ts';

/** Events count from this long before the period until this long after it. */
const MARGIN_MS = 30 * MINUTE_MS;
const MAX_INCIDENTS = 5;

function explainBadTime(page: Page): string {
  const atMs = chosenTimeOf(page);
  if (atMs === undefined) return `The time in the URL is not valid. Use the format ${formatMinute(page.atMs)}.`;
  if (atMs > page.nowMs) return 'The time in the URL is in the future.';
  return 'The time in the URL is too old. Graphs go back one year.';
}

/** @param ids the listed instances, whose events count on any server */
function eventsAround({ atMs, events, records }: Page, { moment, server }: Question, ids: readonly string[]) {
  const around = { fromMs: moment.fromMs - MARGIN_MS, toMs: moment.toMs + MARGIN_MS };
  const isAround = (ms: number) => ms >= around.fromMs && ms < around.toMs;
  const near = events
    .filter((event) => isAround(event.atMs) || isAround(event.firstAtMs))
    .filter(({ member = server, name }) => server === undefined || member === server || ids.includes(name));
  const incidents = records.entries(around);
  const lines = incidents.slice(0, MAX_INCIDENTS).map((entry) => {
    const { cause, fromMs, toMs } = entry;
    const duration = toMs === undefined ? ', until now' : `, for ${formatDuration(toMs - fromMs)}`;
    return markedLine(lookOf(entry), cause, [<Time atMs={fromMs} />, duration]);
  });
  if (incidents.length > MAX_INCIDENTS)
    lines.push(
      <li>
        <More to="history">{incidents.length - MAX_INCIDENTS} more in the history</More>
      </li>,
    );
  return (
    <div>
      <h3>Incidents and events within {formatDuration(MARGIN_MS)}</h3>
      {lines.length > 0 && <ul class="rows">{lines}</ul>}
      {near.length > 0 && <EventRows events={near} />}
      {lines.length + near.length === 0 && <p class="foot">None recorded.</p>}
      {atMs - around.fromMs > MAX_EVENT_AGE_MS && (
        <p class="foot">Events are only kept for {formatDuration(MAX_EVENT_AGE_MS)}.</p>
      )}
    </div>
  );
}

function answer(page: Page, question: Question) {
  const { fromMs, isOnlyHourly, toMs } = question.moment;
  const { ids, tables } = listBusiest(page, question);
  return (
    <div class="answer">
      <div>
        {tables}
        <p class="foot">
          {ids.length === 0
            ? 'No instance usage was recorded at this time.'
            : isOnlyHourly
              ? 'Only hourly means are available from before rackwatch last started.'
              : `Values are means over ${formatDuration(toMs - fromMs)}.`}
          {ids.length > 0 &&
            page.atMs - fromMs > DAY_MS &&
            !isOnlyHourly &&
            ' After a day, only hourly values are kept.'}
        </p>
      </div>
      {eventsAround(page, question, ids)}
    </div>
  );
}

const Control = ({ children, to }: Children & { readonly to: string }) => (
  <Link class="button sets-time" to={to}>
    {children}
  </Link>
);

/** The busiest instances and the events at the time in the address. */
export function MomentCard({ by, server }: Omit<Question, 'moment'>) {
  const page = usePage();
  const moment = momentOf(page);
  const { fromMs, stepMs } = gridUntil(ranges[rangeOf(page)], page.atMs);
  return (
    <section class="card" id="moment">
      <div class="title">
        <h2 aria-live="polite">
          Busiest instances
          {moment && [
            ', ',
            <Time atMs={moment.fromMs} />,
            ' to ',
            <Time atMs={moment.toMs} style={stepMs < DAY_MS ? 'clock' : 'moment'} />,
          ]}
        </h2>
        <div class="actions">
          {moment && <Control to={momentUrl(page, by, Math.max(fromMs, moment.fromMs - stepMs))}>Earlier</Control>}
          {moment && <Control to={momentUrl(page, by, Math.min(page.atMs, moment.toMs))}>Later</Control>}
          <Control to={changeQuery(page, { at: undefined, by: undefined })}>Close</Control>
        </div>
      </div>
      {moment ? answer(page, { by, moment, server }) : <p class="empty">{explainBadTime(page)}</p>}
    </section>
  );
}
