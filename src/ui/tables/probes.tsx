import type { Subject } from '../../archive/uptime.ts';
import { enumerate } from '../../checks/framework/finding.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import {
  excuseOf,
  listProbes,
  type PlacedProbe,
  type ProbeCondition,
  reasonOf,
  type Unprobed,
} from '../../model/probes/probes.ts';
import { mappingsOf } from '../../model/probes/published.ts';
import { servedCertificateThing } from '../../model/services/served-certificates.ts';
import { inWordsOf } from '../../report/words.ts';
import { caveatOf } from '../../sources/probes/facts.ts';
import { formatDuration } from '../../usage/format.ts';
import { isFine, type Look } from '../../verdict/incidents/states/looks.ts';
import { Name, State } from '../components/basics.tsx';
import { graphColumn, type Status, stateColumn } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import { uptimeColumns } from '../components/uptime.tsx';
import type { Page } from '../context.ts';
import { probeUrl, withQuery } from '../urls.ts';
import { dnsRows } from './services.tsx';

/** A probe, or the queries to one DNS server. */
export interface ProbeRow {
  /** `SOURCE/NAME` */
  readonly id: string;
  readonly name: string;
  readonly url: string;
  readonly test: string;
  readonly status: Status;
  readonly subject: Subject;
  readonly probe?: PlacedProbe;
}

function wordOfProbe(probe: PlacedProbe, look: Look): string {
  const words: Readonly<Record<ProbeCondition, string>> = {
    passes: isFine(look) ? (caveatOf(probe) ?? 'up') : 'loses requests',
    fails: reasonOf(probe),
    unreached: `${excuseOf(probe)}: ${reasonOf(probe)}`,
    idle: 'stopped',
    cutOff: reasonOf(probe),
  };
  return words[probe.condition];
}

const namesOf = (instances: PlacedProbe['instances']): string => enumerate([...new Set(instances)].map(instanceName));

export const probeRows = (page: Page): readonly ProbeRow[] =>
  listProbes(page.result.input).map((probe) => {
    const { instances, name, protocol, thing } = probe;
    const look = page.states.of(thing);
    return {
      id: `probes/${name}`,
      name,
      subject: { kind: 'probe', name },
      url: probeUrl(name),
      test: [protocol.toUpperCase(), inWordsOf(page, namesOf(instances))].filter(Boolean).join(' · '),
      status: { look, word: wordOfProbe(probe, look) },
      probe,
    };
  });

export const queryRows = (page: Page): readonly ProbeRow[] =>
  dnsRows(page).map(({ id, kind, service: { name }, status }) => ({
    id,
    name,
    subject: { kind: 'dns', name: id.slice('dns/'.length) },
    url: withQuery('services', { q: name }),
    test: `DNS · ${kind}`,
    status,
  }));

function showCertificate({ nowMs, states }: Page, { certificate }: PlacedProbe) {
  if (!certificate) return undefined;
  const [look, leftMs] = [states.of(servedCertificateThing(certificate)), 1000 * certificate.expiresAt - nowMs];
  const text = leftMs < 0 ? 'expired' : formatDuration(leftMs);
  return <span title={certificate.subject}>{isFine(look) ? text : <State look={look}>{text}</State>}</span>;
}

export const probeColumns = (page: Page, rows: readonly ProbeRow[]): readonly Column<ProbeRow>[] => [
  {
    title: 'Name',
    value: ({ name }) => name,
    cell: ({ name, test, url }) => [<Name to={url}>{name}</Name>, <span class="sub"> {test}</span>],
  },
  { ...stateColumn<ProbeRow>(({ status }) => status), kind: 'prose' },
  ...Object.values(uptimeColumns(page, rows, ({ subject }) => subject)),
  graphColumn(page, 'Latency', 'probeLatency'),
  {
    title: 'Certificate',
    kind: 'number',
    isExtra: true,
    help: 'Time until the earliest expiry in the certificate chain',
    value: ({ probe }) => probe?.certificate?.expiresAt,
    cell: ({ probe }) => probe && showCertificate(page, probe),
  },
];

export function describePublication({ publication, target }: Unprobed): string {
  const names = namesOf(mappingsOf(publication, target?.port ?? 0).flatMap(({ instances }) => instances));
  return names === '' ? publication.kind : `${publication.kind} to ${names}`;
}

export const unprobedColumns = (page: Page): readonly Column<Unprobed>[] => [
  { title: 'Address', value: ({ name }) => name },
  { title: 'Published by', isExtra: true, value: (row) => inWordsOf(page, describePublication(row)) },
  { title: 'Reason', kind: 'prose', value: ({ obstacle }) => obstacle },
  { title: 'Line to add', value: ({ line }) => line, cell: ({ line }) => (line ? <code>{line}</code> : '') },
];
