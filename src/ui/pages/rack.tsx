import { capitalized } from '../../checks/framework/finding.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { Alerts } from '../components/alerts.tsx';
import { Card, Empty, joined, Link, State } from '../components/basics.tsx';
import { Faults } from '../components/findings.tsx';
import { Heading } from '../components/heading.tsx';
import { Reboot } from '../components/reboot.tsx';
import { Table } from '../components/table.tsx';
import { lastSeen, type Page, type View } from '../context.ts';
import { allItems, type Rack } from '../rack/item.ts';
import { buildRack } from '../rack/model.ts';
import { Legend, RackPicture } from '../rack/picture.tsx';
import { serverColumns, serverRows } from '../tables/servers.tsx';
import { dashboardUrl, linksOf, urlOfThing, withQuery } from '../urls.ts';
import { headline } from './overview.tsx';

function findItem(rack: Rack, id: string) {
  const server = rack.servers.find(({ name }) => thingId('server', name) === id);
  if (server)
    return {
      ...server,
      thing: thingOf('server', server.name),
      kind: 'server',
      name: `server ${server.name}`,
      member: server.name,
      variables: undefined,
    };
  const item = allItems(rack).find((candidate) => candidate.thing.id === id);
  return item && { ...item, member: rack.servers.find(({ items }) => items.includes(item))?.name };
}

const kindsWithPage = ['server', 'instance', 'osd', 'gateway'];

/** The details of the item that `?part=` names. */
function panel(page: Page, rack: Rack, id: string) {
  const item = findItem(rack, id);
  if (!item) return <Empty>There is no data for {id}.</Empty>;
  const { details, kind, member, name, state, status, thing, variables } = item;
  const grafana = dashboardUrl(
    { kind, variables: variables ?? (member === undefined ? {} : { member }) },
    linksOf(page),
  );
  const aside = [
    kindsWithPage.includes(kind) && (
      <Link to={urlOfThing(page.facts, { subject: thing, part: 'network' })}>Details →</Link>
    ),
    grafana && (
      <a href={grafana} rel="noreferrer">
        Grafana ↗
      </a>
    ),
    <Link to="rack">Close</Link>,
  ];
  const rows = [
    ['State', <State look={state}>{status}</State>],
    ...(member && kind !== 'server' ? [['Server', member]] : []),
    ...details,
  ];
  return (
    <>
      <Card title={capitalized(name)} id="part" aside={aside}>
        <dl>{rows.map(([label, value]) => [<dt>{label}</dt>, <dd>{value}</dd>])}</dl>
      </Card>
      <Faults of={kind === 'server' ? (finding) => finding.member === member : page.states.concerning(thing)} />
      {member !== undefined && <Alerts labels={{ member }} />}
    </>
  );
}

export const rack: View = (page) => {
  const { app, query } = page;
  const [part, without] = [query.get('part'), query.get('without')];
  const picture = buildRack(page, app.evaluator.serverMembers, part ?? '');
  const members = [...(page.reboots?.keys() ?? [])];
  const choices = members.map((name) => (
    <Link
      to={withQuery('rack', { without: name === without ? undefined : name })}
      aria-current={name === without ? 'true' : undefined}
    >
      {name}
    </Link>
  ));
  const body = (
    <>
      <Heading {...headline(page)} />
      {part !== null && panel(page, picture, part)}
      {members.length > 1 && <p class="choices">Impact of losing {joined(choices, ' · ')}</p>}
      {without !== null && <Reboot member={without} />}
      {lastSeen(page, 'servers') && <Table title="Servers" rows={serverRows(page)} columns={serverColumns(page)} />}
      <RackPicture rack={picture} without={without} />
      <Legend />
    </>
  );
  return { title: 'Rack', section: 'servers', body };
};
