import { formatValue } from '../../usage/format.ts';
import { isFine, looks, rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { Link, Mark, State } from '../components/basics.tsx';
import { itemUrl } from '../tables/items.tsx';
import { urlOf, withQuery } from '../urls.ts';
import type { Card, Item, ItemKind, ItemRow, Rack, Server } from './item.ts';

const serverRows: readonly (readonly [title: string, kinds: readonly ItemKind[]])[] = [
  ['power and fans', ['supply', 'fan']],
  ['unhealthy components', ['component']],
  ['OSDs', ['osd']],
  ['cluster services', ['monitor', 'manager', 'mds', 'voter', 'northbound', 'southbound']],
  ['links', ['link', 'tunnel']],
  ['gateways', ['gateway']],
  ['instances', ['instance']],
];

/** Of a longer row, the items with a fault are drawn first. */
const MAX_ITEMS = 32;

const chip = ({ kind, label, name, state, status, thing, usedRatio }: Item) => (
  <li>
    <Link to={itemUrl(thing)} class={`item ${kind} ${state}`} title={`${name}: ${status}`}>
      {state !== 'ok' && <Mark look={state} />}
      {label}
      {usedRatio !== undefined && (
        <progress value={usedRatio.toFixed(2)} aria-label={`${formatValue('ratio', usedRatio)} used`} />
      )}
    </Link>
  </li>
);

function row({ items, title }: ItemRow, restUrl: string, omitted = 0) {
  if (items.length === 0) return undefined;
  const faulty = items.filter(({ state }) => !isFine(state));
  const restCount = omitted + Math.max(0, items.length - MAX_ITEMS);
  const shown =
    items.length <= MAX_ITEMS
      ? items
      : [
          ...faulty.toSorted((a, b) => rankOfLook(a.state) - rankOfLook(b.state)),
          ...items.filter(({ state }) => isFine(state)),
        ];
  return (
    <>
      {title !== '' && (
        <h3>
          {title}: {items.length + omitted}
          {faulty.length > 0 && omitted === 0 && ` (${faulty.length} not OK)`}
        </h3>
      )}
      <ul class="items">
        {shown.slice(0, MAX_ITEMS).map(chip)}
        {restCount > 0 && (
          <li>
            <Link to={restUrl} class="item">
              {restCount} more
            </Link>
          </li>
        )}
      </ul>
    </>
  );
}

function drawServer(server: Server, isLost: boolean) {
  const { airCelsius, items, loadPerCpu, memory, name, powered, state, status } = server;
  const readings = [
    powered !== undefined && `power ${powered ? 'on' : 'off'}`,
    memory !== undefined && `memory ${memory}`,
    loadPerCpu !== undefined && `load ${loadPerCpu} per CPU`,
    airCelsius !== undefined && `air ${airCelsius}\u00a0°C`,
  ];
  const restUrl = (kind: ItemKind | undefined) =>
    kind === 'instance' ? withQuery('instances', { server: name }) : urlOf('servers', name);
  return (
    <section class={`card unit ${state}${isLost ? ' lost' : ''}`} aria-label={`server ${name}: ${status}`}>
      <h2>
        <Link to={urlOf('servers', name)}>{name}</Link> <State look={state}>{status}</State>
      </h2>
      <p class="soft">{readings.filter(Boolean).join(' · ')}</p>
      {serverRows.map(([title, kinds]) =>
        row(
          { title, items: items.filter(({ kind }) => kinds.includes(kind)) },
          restUrl(kinds[0]),
          kinds[0] === 'instance' ? server.omittedInstances : 0,
        ),
      )}
    </section>
  );
}

const drawCard = ({ rows, state, status, title }: Card) => (
  <section class={`card unit ${state}`}>
    <h2>
      {title} <State look={state}>{status || undefined}</State>
    </h2>
    {rows.map((one) => row(one, withQuery('search', { q: title })))}
  </section>
);

/** @param without the server whose loss is simulated */
export const RackPicture = ({ rack, without }: { readonly rack: Rack; readonly without: string | null }) => (
  <div class="rack">
    {rack.servers.map((server) => drawServer(server, server.name === without))}
    {rack.cards.map(drawCard)}
  </div>
);

const abbreviations = {
  '★': 'leader, active or master',
  DB: 'LXD or Incus database voter',
  'MON, MGR, MDS': 'Ceph monitor, manager and metadata server',
  'NB, SB': 'OVN northbound and southbound databases',
  gw: 'this server hosts a network gateway',
  '2/2': 'working bond links, tunnels or backend servers',
  '→': 'evacuated from another server',
};

export const Legend = () => (
  <section class="card legend">
    <div class="title">
      <h2>Legend</h2>
      <div class="aside">{looks.map((look) => look !== 'info' && <State look={look} />)}</div>
    </div>
    <dl>{Object.entries(abbreviations).map(([short, long]) => [<dt>{short}</dt>, <dd>{long}</dd>])}</dl>
  </section>
);
