import { capitalized, enumerate, plural } from '../../checks/framework/finding.ts';
import { membersByName } from '../../model/members/index-of-members.ts';
import type { Preflight } from '../../preflight/preflight.ts';
import { inWordsOf } from '../../report/words.ts';
import { type Page, usePage } from '../context.ts';
import { rebootLooks } from '../tables/servers.tsx';
import { urlOf } from '../urls.ts';
import { Card, joined, Link, markedLine, State } from './basics.tsx';

const answers = { yes: 'can be rebooted now', no: 'cannot be rebooted now', unknown: 'may not be ready for a reboot' };
const kindNames: Readonly<Record<Preflight['conditions'][number]['kind'], string>> = {
  quorum: 'quorums',
  storage: 'storage',
  network: 'network',
  service: 'services',
  instances: 'instances',
};
const MAX_LINES = 12;
const MAX_NAMES = 30;

function listStops(page: Page, { stops }: Preflight) {
  const links = stops
    .slice(0, MAX_NAMES)
    .map((name) => <Link to={urlOf('instances', ...name.split('/'))}>{inWordsOf(page, name)}</Link>);
  const names = joined([...links, stops.length > MAX_NAMES && `${stops.length - MAX_NAMES} more`], ', ');
  return (
    stops.length > 0 && markedLine('info', `${plural(stops.length, 'instance')} would stop until it is back`, names)
  );
}

/** Whether a member can be rebooted now, and why. */
export function Reboot({ member }: { readonly member: string }) {
  const page = usePage();
  const { facts, onlyServer, reboots } = page;
  if (!membersByName(facts).has(member)) return null;
  const preflight = reboots?.get(member);
  if (!preflight) return <Card title="Reboot" id="reboot" aside="Checking whether this server can be rebooted…" />;
  const { answer, conditions, moves, notes, reasons } = preflight;
  const aside = <State look={rebootLooks[answer]}>{answer}</State>;
  return (
    <Card title={`${member} ${answers[answer]}`} id="reboot" aside={aside}>
      <ul class="rows compact spread">
        {reasons
          .slice(0, MAX_LINES)
          .map(({ isUnknown, remedy, text }) =>
            markedLine(isUnknown ? 'unknown' : 'broken', text, remedy && capitalized(remedy)),
          )}
        {reasons.length > MAX_LINES && markedLine('broken', plural(reasons.length - MAX_LINES, 'more reason'))}
        {moves.length > 0 && markedLine('ok', `${plural(moves.length, 'instance')} can move`)}
        {listStops(page, preflight)}
        {notes.slice(0, MAX_LINES).map(({ text }) => markedLine('info', text))}
      </ul>
      {conditions.length > 0 && !onlyServer && (
        <details class="more" id="conditions">
          <summary>
            {plural(conditions.length, 'condition')} verified for the reboot:{' '}
            {enumerate([...new Set(conditions.map(({ kind }) => kindNames[kind]))], 9)}
          </summary>
          <ul class="rows compact spread">{conditions.map(({ text }) => markedLine('ok', text))}</ul>
        </details>
      )}
      <p class="foot">
        This result can be up to two minutes old. Before you reboot, run <code>rackwatch preflight {member}</code> for a
        fresh check.
      </p>
    </Card>
  );
}
