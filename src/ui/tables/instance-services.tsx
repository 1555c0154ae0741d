import { instanceName } from '../../model/instances/index-of-instances.ts';
import { listUnprobed } from '../../model/probes/probes.ts';
import { mappingsOf } from '../../model/probes/published.ts';
import { rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { joined, Link, State } from '../components/basics.tsx';
import type { Status } from '../components/columns.tsx';
import type { Column } from '../components/table.tsx';
import type { Page } from '../context.ts';
import { withQuery } from '../urls.ts';
import type { InstanceRow } from './instances.tsx';
import { probeRows } from './probes.tsx';
import { dnsRows, programRows } from './services.tsx';

interface Offered {
  readonly label: string;
  readonly url: string;
  readonly status: Status;
}

/** What each instance offers, by `PROJECT/NAME`: its probes, its published ports without one, and its programs. */
function listOffered(page: Page): ReadonlyMap<string, readonly Offered[]> {
  const offered = new Map<string, Offered[]>();
  for (const { name, probe, status, url } of probeRows(page))
    for (const instance of probe?.instances ?? [])
      offered
        .getOrInsert(instanceName(instance), [])
        .push({ label: probe?.owner ? `port ${probe.port}` : name, url, status });
  for (const { name, publication, target } of listUnprobed(page.result.input))
    for (const instance of mappingsOf(publication, target?.port ?? 0).flatMap(({ instances }) => instances))
      offered.getOrInsert(instanceName(instance), []).push({
        label: target ? `port ${target.port}` : name,
        url: 'probes#unprobed',
        status: { look: 'unknown', word: 'has no probe' },
      });
  for (const { kind, service, status } of [...programRows(page), ...dnsRows(page)])
    offered.getOrInsert(instanceName(service), []).push({
      label: kind,
      url: withQuery('services', { q: service.name }),
      status,
    });
  return offered;
}

const MAX_SERVICES = 3;

export function offeredColumn(page: Page): Column<InstanceRow> {
  const offered = listOffered(page);
  const cell = ({ id }: InstanceRow) => {
    const worstFirst = (offered.get(id) ?? []).toSorted(
      (a, b) => rankOfLook(a.status.look) - rankOfLook(b.status.look),
    );
    // A port can have a probe for each address.
    const services = [...Map.groupBy(worstFirst, ({ label }) => label).values()].flatMap((same) => same.slice(0, 1));
    const links = services.slice(0, MAX_SERVICES).map(({ label, status, url }) => (
      <Link to={url} title={status.word}>
        <State look={status.look}>{label}</State>
      </Link>
    ));
    const more = services.length - MAX_SERVICES;
    return <span class="list offered">{joined([...links, more > 0 && `${more} more`], ' ')}</span>;
  };
  return { title: 'Services', kind: 'prose', value: ({ id }) => offered.get(id)?.length, cell };
}
