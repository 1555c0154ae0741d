import { capitalized, enumerate, plural } from '../../checks/framework/finding.ts';
import { isChangeByUser } from '../../model/events/lxd.ts';
import { eventsOfIncident } from '../../verdict/events/relations.ts';
import type { Incident } from '../../verdict/incidents/incidents.ts';
import { lookOf } from '../../verdict/incidents/states/looks.ts';
import { isFaultOf } from '../../verdict/silences/acceptances/acceptance.ts';
import { adviceOf, needsAction } from '../../verdict/text/advice.ts';
import { affectedBeyond } from '../../verdict/text/description.ts';
import { nameAccepted } from '../../verdict/text/headline.ts';
import { type Page, serverNote, usePage } from '../context.ts';
import { partName } from '../looks.ts';
import { urlOfThing } from '../urls.ts';
import { Accept, AcceptedUntil, AcceptRemoval, EndAcceptances } from './accept.tsx';
import { Link, Since, State } from './basics.tsx';
import { EventRows } from './events.tsx';
import { Action, Details, Effects, EvidenceAge, FindingRows, RunbookLink } from './findings.tsx';

/** An id that is stable and safe for any key, so that an update keeps a card and what is open in it. */
const idOf = (key: string): string => `incident-${Buffer.from(key).toString('base64url')}`;

/** A target that does not answer is a finding of its part, and one about the monitoring with the same text. */
function withoutRepeats(effects: Incident['effects']): Incident['effects'] {
  const texts = new Set(effects.flatMap(({ part, text }) => (part === 'watching' ? [] : text)));
  return effects.filter(({ part, text }) => part !== 'watching' || !texts.has(text));
}

interface OfIncident {
  readonly incident: Incident;
}

const listAcceptances = ({ verdict }: Page, { findings }: Incident) =>
  verdict.acceptances?.filter((acceptance) => findings.some((finding) => isFaultOf(acceptance, finding))) ?? [];

/** Each fact once, and then what to do. */
function Summary({ incident }: OfIncident) {
  const page = usePage();
  const { cause, causes, effects, what, where, worstEffect } = incident;
  const affected = affectedBeyond(`${what} ${worstEffect ?? ''}`, incident.affected);
  const { hint } = needsAction(incident) ? adviceOf(causes, incident.hint) : incident;
  const acceptances = incident.acceptedUntilMs ? listAcceptances(page, incident) : [];
  const firstToEnd = acceptances.find(({ untilMs }) => untilMs === incident.acceptedUntilMs);
  return (
    <div class="summary">
      <div class="text">
        <h2>
          <Link to={urlOfThing(page.facts, cause)}>{what}</Link>
        </h2>
        <p>
          <State look={lookOf(incident)}>{incident.acceptedUntilMs && capitalized(nameAccepted(incident))}</State>{' '}
          <Since atMs={incident.sinceMs} />
          {serverNote(page, where) && ` · on ${where}`}
          {worstEffect && ` · ${worstEffect}`}
        </p>
        {affected && <p>Affected: {affected}.</p>}
        {firstToEnd && <AcceptedUntil {...firstToEnd} />}
        <EvidenceAge of={incident.state === 'unknown' ? [...causes, ...effects] : causes} />
        {causes.length === 1 ? <Details finding={cause} hint={hint} /> : hint && <p>{hint}.</p>}
        {needsAction(incident) && <Action causes={causes} hint={incident.hint} />}
      </div>
      <div class="actions">
        <RunbookLink of={cause} />
        {!cause.isUnconfirmed && <Accept findings={[...causes, ...effects]} />}
        <AcceptRemoval findings={causes} />
        <EndAcceptances of={acceptances} />
      </div>
    </div>
  );
}

export function IncidentCard({ incident }: OfIncident) {
  const page = usePage();
  const { causes } = incident;
  const effects = withoutRepeats(incident.effects);
  const events = eventsOfIncident(page.events, incident, page.facts);
  const changeCount = events.filter(isChangeByUser).length;
  return (
    <article class={`card incident ${lookOf(incident)}`} id={idOf(incident.key)}>
      <Summary incident={incident} />
      {causes.length > 1 && (
        <details class="more">
          <summary>Details of the {causes.length} faults</summary>
          <FindingRows findings={causes} />
        </details>
      )}
      {effects.length > 0 && (
        <details class="more">
          <summary>
            {plural(effects.length, 'effect')} on{' '}
            {enumerate([...new Set(effects.map(({ part }) => partName(page, part)))], 9)}
          </summary>
          <Effects findings={effects} />
        </details>
      )}
      {events.length > 0 && (
        <details class="more">
          <summary>
            {plural(events.length, 'event')} that may be related
            {changeCount > 0 && ` (${plural(changeCount, 'change')} by users)`}
          </summary>
          <EventRows events={events} />
        </details>
      )}
    </article>
  );
}

export const MAX_CARDS = 6;

/** A card for each incident, the worst first, and for each accepted outage. */
export function Incidents() {
  const { acceptedOutages, groups } = usePage().verdict;
  const rest = groups.slice(MAX_CARDS).flatMap(({ causes }) => causes);
  return (
    <>
      {groups.slice(0, MAX_CARDS).map((group) => (
        <IncidentCard incident={group} />
      ))}
      {rest.length > 0 && (
        <details class="card more" id="more-faults">
          <summary>{plural(rest.length, 'more fault')}</summary>
          <FindingRows findings={rest} />
        </details>
      )}
      {acceptedOutages.slice(0, MAX_CARDS).map((outage) => (
        <IncidentCard incident={outage} />
      ))}
    </>
  );
}

/** Information, which does not affect the state. */
export function Notes() {
  const notes = usePage().findings.filter(({ acceptedUntilMs, state }) => state === 'info' && !acceptedUntilMs);
  if (notes.length === 0) return null;
  return (
    <details class="card more" id="notes">
      <summary>{plural(notes.length, 'note')}</summary>
      <FindingRows findings={notes} />
    </details>
  );
}
