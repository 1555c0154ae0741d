import type { Service } from '../../config/services.ts';
import { type Backend, backendsOf } from '../../model/services/backends.ts';
import { listPrograms, programNames } from '../../model/services/programs.ts';
import { type CertificateInUse, validityOf } from '../../model/services/served-certificates.ts';
import { thingOf } from '../../model/things.ts';
import { dnsThing } from '../../model/things-of-facts.ts';
import { dnsFacts } from '../../sources/dns/facts.ts';
import { formatDuration } from '../../usage/format.ts';
import { serviceSources, WHOLE } from '../../usage/measures.ts';
import { listSamples } from '../../usage/samples.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { isFine } from '../../verdict/incidents/states/looks.ts';
import { joined, Link, Name, State, showValue } from '../components/basics.tsx';
import type { Line } from '../components/chart.tsx';
import { countColumn, graphColumn, type Status, serverColumn, stateColumn } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { instanceUrl } from '../urls.ts';
import { listInstances } from './instances.tsx';
import { snapshotOf } from './sensors.tsx';

export const requestLines: readonly Line[] = serviceSources.map((source) => [
  `${source}Requests`,
  WHOLE,
  programNames[source],
]);

export interface ServiceRow {
  /** `SOURCE/TARGET` */
  readonly id: string;
  readonly kind: string;
  readonly service: Service;
  readonly status: Status;
  readonly seconds?: number | undefined;
  readonly reason?: undefined;
}

function statusOf(look: Look, answers: boolean): Status {
  if (!answers) return { look, word: 'does not answer' };
  return { look, word: isFine(look) ? 'answers' : 'has a fault' };
}

export const programRows = ({ facts, states }: Page): readonly ServiceRow[] =>
  listPrograms(facts).map(({ answers, service, source, target, thing }) => ({
    id: `${source}/${target}`,
    kind: programNames[source],
    service,
    status: statusOf(states.of(thing), answers),
  }));

export const dnsRows = (page: Page): readonly ServiceRow[] =>
  page.facts.of(dnsFacts).flatMap(({ facts: { server }, target }) => {
    if (!server) return [];
    const look = page.states.of(dnsThing(server));
    const times = listSamples(snapshotOf(page, 'dns', target), 'dns_response_seconds', []).map(({ value }) => value);
    const seconds = times.length === 0 ? undefined : Math.max(...times);
    return {
      id: `dns/${target}`,
      kind: server.role,
      service: server,
      status: statusOf(look, server.hasAnswered),
      seconds,
    };
  });

export const textOfService = ({ kind, service }: ServiceRow): string =>
  `${kind} ${service.project}/${service.name} ${service.member}`;

export function serviceColumns(page: Page): readonly Column<ServiceRow>[] {
  const isInstance = ({ name, project }: Service) =>
    listInstances(page).some((instance) => instance.name === name && instance.project === project);
  return [
    {
      title: 'Name',
      value: ({ service }) => service.name,
      cell: ({ kind, service }) =>
        isInstance(service) ? (
          <Name to={instanceUrl(service)} note={kind}>
            {service.name}
          </Name>
        ) : (
          [service.name, <span class="soft"> {kind}</span>]
        ),
    },
    stateColumn(({ status }) => status),
    serverColumn(({ service }) => service.member),
    graphColumn(page, 'Requests', 'serviceRequests'),
    {
      title: 'Slowest response',
      key: 'slowest-answer',
      kind: 'number',
      value: ({ seconds }) => seconds,
      cell: ({ seconds }) => showValue('seconds', seconds),
    },
  ];
}

export const backendRows = ({ facts }: Page): readonly Backend[] => backendsOf(facts);

export const textOfBackend = ({ name, servers }: Backend): string =>
  [name, ...servers.map((server) => server.name)].join(' ');

const MAX_BACKEND_SERVERS = 8;

function listServers({ servers }: Backend) {
  const shown = servers.toSorted((a, b) => Number(a.isUp) - Number(b.isUp)).slice(0, MAX_BACKEND_SERVERS);
  const names = shown.map(({ instance, isAdminDown, isUp, name }) => {
    const state = (
      <State look={isUp ? 'ok' : isAdminDown ? 'off' : 'broken'}>
        {isUp ? name : `${name} ${isAdminDown ? 'drained' : 'down'}`}
      </State>
    );
    return instance ? <Link to={instanceUrl(instance)}>{state}</Link> : state;
  });
  return <span class="list">{joined([...names, servers.length > shown.length && '…'], ' ')}</span>;
}

export const backendColumns = ({ states }: Page): readonly Column<Backend>[] => [
  { title: 'Name', value: ({ name }) => name },
  stateColumn(({ name, servers }) => {
    const works = servers.some(({ isUp }) => isUp);
    return { look: states.of(thingOf('backend', name)), word: works ? 'up' : 'down' };
  }),
  countColumn('In use', ({ servers }) => [servers.filter(({ isUp }) => isUp).length, servers.length], {}),
  { title: 'Servers', isExtra: true, value: ({ servers }) => servers[0]?.name, cell: listServers },
];

export const textOfCertificate = ({ certificate, files, servers }: CertificateInUse): string =>
  [certificate.subject, ...servers, ...files].join(' ');

export const certificateColumns = ({ atMs, states }: Page): readonly Column<CertificateInUse>[] => [
  { title: 'Name', value: ({ certificate }) => certificate.subject },
  stateColumn(({ certificate, thing }) => {
    const [look, validity] = [states.of(thing), validityOf(certificate, atMs)];
    return { look, word: validity === 'valid' && states.findingsOf(thing).length > 0 ? 'expires soon' : validity };
  }),
  {
    title: 'Expiry',
    kind: 'number',
    value: ({ certificate }) => certificate.expiresAt,
    cell({ certificate }) {
      const leftMs = 1000 * certificate.expiresAt - atMs;
      return leftMs < 0 ? `${formatDuration(-leftMs)} ago` : `in ${formatDuration(leftMs)}`;
    },
  },
  { title: 'Served by', kind: 'text', isExtra: true, value: ({ servers }) => servers.join(', ') },
  { title: 'File', kind: 'text', isExtra: true, value: ({ files }) => files.join(', ') || undefined },
];
