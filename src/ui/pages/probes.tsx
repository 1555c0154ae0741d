import { lastDays } from '../../archive/calendar.ts';
import { UPTIME_DAYS } from '../../archive/uptime-recorder.ts';
import { enumerate, plural } from '../../checks/framework/finding.ts';
import { probeTitle } from '../../checks/probes/titles.ts';
import type { SourceSettings } from '../../engine/source.ts';
import { listInternetResults } from '../../model/probes/internet.ts';
import { listUnprobed, type ProbeCondition } from '../../model/probes/probes.ts';
import { servedCertificateThing } from '../../model/services/served-certificates.ts';
import { inWordsOf } from '../../report/words.ts';
import { formatDuration } from '../../usage/format.ts';
import type { LogEntry } from '../../verdict/history/log-entry.ts';
import { isFine, rankOfLook, worstLook } from '../../verdict/incidents/states/looks.ts';
import { describeLostInstances } from '../../verdict/text/description.ts';
import { Empty, Link, More } from '../components/basics.tsx';
import { Chart, Charts } from '../components/chart.tsx';
import { Faults } from '../components/findings.tsx';
import { Filter, Heading, Ranges } from '../components/heading.tsx';
import { ProbeCard } from '../components/probe-card.tsx';
import { Table } from '../components/table.tsx';
import { Uptime, uptimeLegend } from '../components/uptime.tsx';
import type { Page, View } from '../context.ts';
import { isOfProbes } from '../looks.ts';
import { entryColumns } from '../tables/entries.tsx';
import { internetColumns } from '../tables/internet.tsx';
import {
  describePublication,
  type ProbeRow,
  probeColumns,
  probeRows,
  queryRows,
  unprobedColumns,
} from '../tables/probes.tsx';

const MAX_CARDS = 4;

function summarize(page: Page, rows: readonly ProbeRow[]) {
  const queries = queryRows(page).filter(({ status }) => !isFine(status.look));
  const cutOff = page.verdict.availability.filter(({ cuts }) => cuts?.length);
  const withCondition = (...conditions: readonly ProbeCondition[]) =>
    rows.filter(({ probe }) => probe && conditions.includes(probe.condition));
  const [counted, unreached] = [withCondition('passes', 'fails', 'cutOff'), withCondition('unreached')];
  const lost = rows
    .filter(({ status }) => status.look === 'broken')
    .map(({ name, probe }) => (probe ? inWordsOf(page, probeTitle(probe)) : name));
  const judged = [...counted, ...queries];
  const settings = page.app.config.sources['probes'] as SourceSettings | undefined;
  return {
    ...(judged.length > 0 && { look: worstLook(judged.map(({ status }) => status.look)) }),
    title: lost.length > 0 ? `Clients cannot use ${enumerate(lost, 2)}` : 'Probes',
    facts: [
      counted.length > 0 &&
        `${withCondition('passes').length} of ${counted.length} ${counted.length === 1 ? 'probe passes' : 'probes pass'}`,
      queries.length > 0 && `${plural(queries.length, 'DNS server')} with a fault`,
      // A probe from inside does not cross the providers, for example.
      cutOff.length > 0 && lost.length === 0 && (
        <Link to="instances">{describeLostInstances(cutOff)}, but no probe detects this</Link>
      ),
      unreached.length > 0 && `${unreached.length} not reachable from here`,
      settings &&
        rows.length > 0 &&
        `probed from the rackwatch host, at most every ${formatDuration(settings.min_age)}`,
    ],
  };
}

function earlierFailures(page: Page) {
  const failuresOf = ({ affected = [] }: LogEntry) =>
    affected.filter(({ condition, kind }) => kind !== 'instance' && condition === 'down');
  const rows = page.records
    .entries(lastDays(UPTIME_DAYS, page.atMs), (entry) => entry.toMs !== undefined && failuresOf(entry).length > 0)
    .map((entry) => ({ ...entry, affected: failuresOf(entry) }));
  const { affected, cause, duration, start } = entryColumns(page);
  return (
    <Table
      id="failures"
      title="Earlier failures"
      rows={rows}
      columns={[start, duration, cause, affected]}
      textOf={(row) => row.affected.flatMap(({ names }) => names).join(' ')}
      pageSize={8}
      aside={<More to="history">History</More>}
    />
  );
}

const EXAMPLE = 'probes: { derived: true, targets: ["https://www.example.net/"] }';

export const probes: View = (page) => {
  const rows = probeRows(page).toSorted((a, b) => rankOfLook(a.status.look) - rankOfLook(b.status.look));
  const selected = rows.find(({ name }) => name === page.query.get('probe'));
  const faulty = rows.filter(({ probe }) => probe && page.states.findingsOf(probe.thing).length > 0);
  const certificates = new Set(
    rows.flatMap(({ probe }) => (probe?.certificate ? servedCertificateThing(probe.certificate).id : [])),
  );
  const withQueries = [...rows, ...queryRows(page)];
  const body = (
    <>
      <Heading {...summarize(page, rows)}>
        <Filter hint="Name or address" />
        {selected && <Ranges dashboard={{ kind: 'probe' }} />}
      </Heading>
      {(selected ? [selected] : faulty.slice(0, MAX_CARDS)).map((row) => (
        <ProbeCard row={row} />
      ))}
      {selected && <Uptime of={selected.subject} />}
      {selected && (
        <Charts>
          <Chart title="Latency" lines={[['probeLatency', selected.id, selected.name]]} />
        </Charts>
      )}
      <Faults
        of={(finding) => certificates.has(finding.thing) || (isOfProbes(finding) && finding.subject.kind !== 'probe')}
      />
      {!page.app.config.sources['probes'] && (
        <Empty>
          No probes are configured. To test your services the way a client would, add this under <code>sources</code>:{' '}
          <code>{EXAMPLE}</code>
        </Empty>
      )}
      <Table
        title={withQueries.length > rows.length ? 'Probes and DNS queries' : 'Probes'}
        rows={withQueries}
        columns={probeColumns(page, withQueries)}
        textOf={({ name, probe, test }) => `${name} ${test} ${probe?.address ?? ''}`}
        aside={uptimeLegend()}
      />
      <Table
        id="internet"
        title="From instances to the internet"
        rows={listInternetResults(page.result.input.facts)}
        columns={internetColumns(page)}
        textOf={({ instance }) => instance}
      />
      {!selected && earlierFailures(page)}
      <Table
        id="unprobed"
        title="Published addresses without a probe"
        rows={listUnprobed(page.result.input)}
        columns={unprobedColumns(page)}
        textOf={(row) => `${row.name} ${describePublication(row)}`}
        pageSize={15}
        aside={
          <span>
            To probe one, add its line or the site's URL to <code>sources.probes.targets</code>
          </span>
        }
      />
    </>
  );
  return { title: 'Probes', section: 'probes', body };
};
