import { hasFindings } from '../../checks/framework/definition.ts';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { identityOf, selectSeries } from '../../verdict/alerts/series.ts';
import { Alerts } from '../components/alerts.tsx';
import { Link } from '../components/basics.tsx';
import { Faults } from '../components/findings.tsx';
import { Heading } from '../components/heading.tsx';
import { IncidentCard, Incidents } from '../components/incidents.tsx';
import { PlannedWork } from '../components/planned-work.tsx';
import type { Page, View } from '../context.ts';
import { urlOf } from '../urls.ts';

/** An outage keeps its id when its cause changes, and another process may have chosen that id. */
function findingsOfOutage({ app, findings, query }: Page): readonly DatedFinding[] {
  const id = query.get('outage') ?? '';
  const outage = app.evaluator.openOutages.find((open) => open.id === id);
  return findings.filter(({ thing }) => thing === id || outage?.triggers.has(thing));
}

function findingsOfAlert({ findings, query, result }: Page, name: string): readonly DatedFinding[] {
  const isNamed = (label: string, value = '') => (query.get(label) ?? value) === value;
  return [...selectSeries(findings, result.input, () => true).values()]
    .filter(
      ({ fault, labels }) => fault.name === name && identityOf(fault).every((label) => isNamed(label, labels[label])),
    )
    .flatMap((series) => series.findings);
}

/** A message can list several faults, so the cards of the others follow. */
const absent = ({ verdict }: Page, name: string) => (
  <>
    <Heading
      title="rackwatch does not currently see this fault"
      facts={[<Link to="history">History</Link>, <Link to={urlOf('runbooks', name)}>Runbook</Link>]}
    />
    {verdict.groups.length + verdict.acceptedOutages.length > 0 && <h2>Other faults</h2>}
    <Incidents />
    <Alerts />
  </>
);

/** The page that a message links to. Its parameters are the labels that identify the thing of the alert. */
export const fault: View = (page) => {
  const { alert: name = '' } = page.params;
  const definition = faultsByName.get(name);
  if (!definition || !(hasFindings(definition) || name === 'Outage')) return undefined;
  const reported = name === 'Outage' ? findingsOfOutage(page) : findingsOfAlert(page, name);
  if (reported.length === 0) return { title: name, body: absent(page, name) };
  const keys = new Set(reported.map(({ key }) => key));
  const isReported = ({ key }: DatedFinding) => keys.has(key);
  const all = [...page.verdict.groups, ...page.verdict.acceptedOutages];
  const cards = all.filter(({ findings }) => findings.some(isReported));
  const otherCount = all.length - cards.length;
  return {
    title: cards[0]?.what ?? name,
    body: (
      <>
        <Heading
          title="Reported fault"
          facts={[otherCount > 0 && <Link to="">{otherCount} more in the overview</Link>]}
        />
        {cards.length > 0 ? cards.map((card) => <IncidentCard incident={card} />) : <Faults of={isReported} />}
        <PlannedWork />
      </>
    ),
  };
};
