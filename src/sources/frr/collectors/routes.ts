import { merge } from '../../../engine/merge.ts';
import { emitValues, gauge } from '../../../engine/metric.ts';
import { textIn } from '../../../protocols/json.ts';
import { type Afi, afis, showAllRouteSummaries, showRouteSummary, showVrfs } from '../../../protocols/vty/commands.ts';
import { countIn, readList, readObject } from '../../../protocols/vty/json.ts';
import type { FrrInstalledRoutes } from '../facts.ts';
import type { FrrCollector, RouterClient } from '../router/client.ts';
import { isStaticProtocol, readStaticDefault } from '../router/static-default.ts';
import { frrExporterGauge } from './labels.ts';
import { readItem } from './read-part.ts';

const tableLabels = ['router', 'afi', 'vrf'] as const;
const protocolLabels = ['router', 'afi', 'route_type', 'vrf'] as const;

/** Keyed by the property of `RouteSummary` that has the value. */
const tableMetrics = {
  total: frrExporterGauge('frr_route_total', tableLabels, 'Routes in the routing table.'),
  totalFib: gauge('frr_route_total_fib', { labels: tableLabels, help: 'Routes installed in the kernel.' }),
} as const;
const protocolGauge = (name: string, help: string) => frrExporterGauge(name, protocolLabels, help);
const protocolMetrics = {
  rib: protocolGauge('frr_route_rib_count', 'Routes in the routing table, by protocol.'),
  fib: protocolGauge('frr_route_fib_count', 'Routes installed in the kernel, by protocol.'),
  offloaded: protocolGauge(
    'frr_route_fib_offloaded_count',
    'Routes that the kernel offloaded to hardware, by protocol.',
  ),
  trapped: protocolGauge('frr_route_fib_trapped_count', 'Routes that hardware traps to the kernel, by protocol.'),
} as const;

export const routes: FrrCollector = {
  name: 'routes',
  help: 'Routes in the RIB and the kernel by protocol, address family and VRF. Read once a minute because zebra counts them by walking the table.',
  metrics: [...Object.values(tableMetrics), ...Object.values(protocolMetrics)],
  entryKeys: { installedRoutes: ['vrf', 'afi'] },
  async collect({ client, signal, emit, reportItemError }) {
    if (!(await client.router.isEnabled('zebra', signal))) return undefined;
    const installedRoutes: FrrInstalledRoutes[] = [];
    for (const afi of afis) {
      const tables = await readItem(afi, reportItemError, () => listTables(client, afi, signal));
      for (const [vrf, read] of tables ?? []) {
        const table = await readItem(`${afi}, VRF ${vrf}`, reportItemError, read);
        if (!table) continue;
        const labels = { router: client.name, afi, vrf };
        emitValues(emit, tableMetrics, labels, table);
        for (const counts of table.protocols)
          emitValues(emit, protocolMetrics, merge(labels, { route_type: counts.protocol }), counts);
        const installed = { vrf, afi, count: countBgpRoutes(table) };
        const readDefault = () => readStaticDefault(client.router, afi, signal);
        const hasStaticDefault =
          vrf === 'default' &&
          hasStaticRoutes(table) &&
          (await readItem(`${afi} default route`, reportItemError, readDefault));
        installedRoutes.push(hasStaticDefault ? { ...installed, hasStaticDefault } : installed);
      }
    }
    return { installedRoutes };
  },
};

const countBgpRoutes = ({ protocols }: RouteSummary): number =>
  protocols.reduce((sum, { fib = 0, protocol }) => (/^[ei]?bgp$/.test(protocol) ? sum + fib : sum), 0);

const hasStaticRoutes = ({ protocols }: RouteSummary): boolean =>
  protocols.some(({ fib = 0, protocol }) => fib > 0 && isStaticProtocol(protocol));

/** Routes of a VRF and address family in zebra's table. */
type RouteSummary = ReturnType<typeof parseRouteSummary>;
type TableReaders = readonly (readonly [vrf: string, read: () => RouteSummary | Promise<RouteSummary>])[];

/** Reads each table separately on FRR before 10.1, which omits the VRF names in the summary of all VRFs. */
async function listTables({ router }: RouterClient, afi: Afi, signal: AbortSignal): Promise<TableReaders> {
  const readCached = <T>(key: string, read: () => Promise<T>) => router.readCached('zebra', key, signal, read);
  if (await router.supports(showAllRouteSummaries(afi), signal)) {
    const json = await readCached(`${afi} routes`, () => router.readJson(showAllRouteSummaries(afi), signal));
    return Object.entries(readObject(json, 'the VRFs')).map(([vrf, table]) => [vrf, () => parseRouteSummary(table)]);
  }
  const vrfs = ['default', ...parseVrfs(await readCached('VRFs', () => router.readText(showVrfs, signal)))];
  return vrfs.map((vrf) => {
    const read = async () => parseRouteSummary(await router.readJson(showRouteSummary(afi, vrf), signal));
    return [vrf, () => readCached(`${afi} routes of ${vrf}`, read)];
  });
}

/** Parses a table of `show ip route summary json`. @throws SourceError protocol */
export function parseRouteSummary(json: unknown) {
  const table = readObject(json, 'the summary');
  return {
    total: countIn(table, 'routesTotal'),
    totalFib: countIn(table, 'routesTotalFib'),
    protocols: readList(table['routes'], 'routes')
      .filter((counts) => textIn(counts, 'type') !== undefined)
      .map((counts) => ({
        protocol: textIn(counts, 'type') ?? '',
        rib: countIn(counts, 'rib'),
        fib: countIn(counts, 'fib'),
        offloaded: countIn(counts, 'fibOffLoaded'),
        trapped: countIn(counts, 'fibTrapped'),
      })),
  };
}

/**
 * Parses `show vrf`: `vrf BLUE id 5 table 10`. Omits the default VRF and those without a device, which have no routes.
 */
export const parseVrfs = (text: string): string[] =>
  Array.from(text.matchAll(/^vrf (\S+) id/gm), ([, name = '']) => name).filter((name) => name !== 'default');
