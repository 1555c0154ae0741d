import { affectsState, enumerate, plural } from '../../checks/finding.ts';
import { groupBy } from '../../engine/list-at.ts';
import { describeIncident } from '../../verdict/describe.ts';
import { hintOf } from '../../verdict/diagnoses.ts';
import { eventsOfIncident } from '../../verdict/events/relations.ts';
import type { Incident } from '../../verdict/incidents.ts';
import { lookOf } from '../../verdict/states/looks.ts';
import { usePage } from '../context.ts';
import { partNames } from '../looks.ts';
import { urlOfThing } from '../urls.ts';
import { Link, Since, State } from './basics.tsx';
import { EventRows } from './events.tsx';
import { Accept, Details, Effects, EvidenceAge, FindingRows, RunbookLink } from './findings.tsx';

/** An id that is stable and safe for any key, so that an update keeps a card and what is open in it. */
const idOf = (key: string): string => `incident-${Buffer.from(key).toString('base64url')}`;

/** A target that does not answer is a finding of its part, and one about the monitoring with the same text. */
function withoutRepeats(effects: Incident['effects']): Incident['effects'] {
  const texts = new Set(effects.flatMap(({ part, text }) => (part === 'watching' ? [] : text)));
  return effects.filter(({ part, text }) => part !== 'watching' || !texts.has(text));
}

/** @param group incidents with the same fault of different things */
function IncidentCard({ group }: { readonly group: readonly Incident[] }) {
  const { events: allEvents, facts } = usePage();
  const [first] = group as readonly [Incident];
  const causes = group.map(({ cause }) => cause);
  const effects = withoutRepeats(group.flatMap((incident) => incident.effects));
  const { worstEffect } = describeIncident(causes, effects);
  const events = eventsOfIncident(allEvents, { ...first, effects: [...causes, ...effects] });
  const look = lookOf(first);
  return (
    <article class={`card incident ${look}`} id={idOf(first.key)}>
      <div class="summary">
        <div class="text">
          <h2>
            <Link to={urlOfThing(facts, first.cause)}>
              {group.length === 1 ? first.cause.text : describeIncident(causes, []).title}
            </Link>
          </h2>
          <p>
            <State look={look} /> <Since atMs={Math.min(...causes.slice(0, 1000).map(({ sinceMs }) => sinceMs))} />
            {worstEffect && ` · ${worstEffect}`}
          </p>
          <EvidenceAge of={first.state === 'unknown' ? [...causes, ...effects] : causes} />
          {group.length === 1 && <Details finding={first.cause} hint={hintOf(first)} />}
          {group.length > 1 && first.cause.hint && causes.every(({ hint }) => hint === first.cause.hint) && (
            <p>{first.cause.hint}.</p>
          )}
        </div>
        <div class="actions">
          <RunbookLink check={first.cause.check} />
          {group.length === 1 && <Accept finding={first.cause} />}
        </div>
      </div>
      {group.length > 1 && (
        <details class="more">
          <summary>Each of the {group.length} faults</summary>
          <FindingRows findings={causes} />
        </details>
      )}
      {effects.length > 0 && (
        <details class="more">
          <summary>
            {plural(effects.length, 'effect')} on{' '}
            {enumerate([...new Set(effects.map(({ part }) => partNames[part]))], 9)}
          </summary>
          <Effects findings={effects} />
        </details>
      )}
      {events.length > 0 && (
        <details class="more">
          <summary>{plural(events.length, 'event')} that may be related</summary>
          <EventRows events={events} />
        </details>
      )}
    </article>
  );
}

const MAX_CARDS = 6;
const MAX_SIMILAR_CARDS = 2;

/** A card for each incident, the worst first. */
export function Incidents() {
  const { incidents } = usePage().verdict;
  const groups = [...groupBy(incidents, ({ cause, state }) => `${cause.check} ${state}`).values()].flatMap((similar) =>
    similar.length > MAX_SIMILAR_CARDS
      ? [similar]
      : [...groupBy(similar, ({ cause }) => cause.plural ?? cause.text).values()],
  );
  const rest = groups.slice(MAX_CARDS).flatMap((group) => group.map(({ cause }) => cause));
  return (
    <>
      {groups.slice(0, MAX_CARDS).map((group) => (
        <IncidentCard group={group} />
      ))}
      {rest.length > 0 && (
        <details class="card more" id="more-faults">
          <summary>{plural(rest.length, 'more fault')}</summary>
          <FindingRows findings={rest} />
        </details>
      )}
    </>
  );
}

/** Accepted faults and information, which do not affect the state. */
export function QuietFindings() {
  const findings = usePage().findings.filter((finding) => !affectsState(finding));
  if (findings.length === 0) return null;
  const accepted = findings.filter(({ acceptedUntilMs }) => acceptedUntilMs !== undefined).length;
  const counts = [
    ...(accepted > 0 ? [plural(accepted, 'accepted fault')] : []),
    ...(findings.length > accepted ? [plural(findings.length - accepted, 'note')] : []),
  ];
  return (
    <details class="card more" id="notes">
      <summary>{enumerate(counts)}</summary>
      <FindingRows findings={findings} />
    </details>
  );
}
