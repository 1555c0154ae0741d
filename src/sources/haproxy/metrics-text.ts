import { SourceError } from '../../engine/errors.ts';
import { MAX_LIST_ITEMS, requireAtMost } from '../../engine/size-limits.ts';
import { parseSamples, type Samples } from '../../protocols/ceph/manager/samples.ts';
import type { HaproxyRow, HaproxyStatus } from '../../protocols/control/haproxy-status.ts';
import { columnFamilies, processFamilies } from './families.ts';

/** Column of `show stat` that corresponds to a metric family. */
type Column = Pick<(typeof columnFamilies)[number], 'kind' | 'column' | 'factor'>;

const STATUS = 'status';
const columnsByFamily: ReadonlyMap<string, Column> = new Map<string, Column>([
  ...columnFamilies.map((family) => [family.metric.name, family] as const),
  ...(['frontend', 'backend', 'server'] as const).map(
    (kind) => [`haproxy_${kind}_status`, { kind, column: STATUS, factor: 1 }] as const,
  ),
  ['haproxy_server_weight', { kind: 'server', column: 'weight', factor: 1 }],
  ['haproxy_frontend_http_responses_total', { kind: 'frontend', column: 'hrsp_', factor: 1 }],
]);

const BUILD_INFO_FAMILY = 'haproxy_process_build_info';
const infoKeysAndFamilies: readonly (readonly [key: string, family: string])[] = [
  ['Start_time_sec', 'haproxy_process_start_time_seconds'],
  ...processFamilies.map(({ key, metric }) => [key, metric.name] as const),
];

export const usedFamilies: ReadonlySet<string> = new Set([
  ...[BUILD_INFO_FAMILY, ...infoKeysAndFamilies.map(([, family]) => family)],
  ...columnsByFamily.keys(),
]);

/** Whether a text contains HAProxy's metrics instead of a response of its socket. */
export const isMetricsText = (text: string): boolean => /^# (HELP|TYPE) haproxy_/.test(text);

/**
 * Parses HAProxy's metrics. They do not show server addresses, agent checks, disabled frontends or reloads.
 * @throws SourceError `unsupported` for HAProxy before 2.4
 */
export async function readMetricsText(text: string): Promise<HaproxyStatus> {
  const samples = await parseSamples(Buffer.from(text), (family) => usedFamilies.has(family));
  const rows = new Map<string, ParsedRow>();
  for (const [family, { column, factor, kind }] of columnsByFamily)
    for (const { labels, value } of samples.get(family) ?? []) {
      const { code = '', proxy = '', server = '', state } = labels;
      const key = JSON.stringify([kind, proxy, server]);
      const row = rows.get(key) ?? { kind, proxy, name: server, numbers: new Map(), status: '' };
      rows.set(key, row);
      requireAtMost(rows.size, MAX_LIST_ITEMS, 'proxies and servers');
      if (column !== STATUS) row.numbers.set(column + code, Math.round(value / factor));
      else if (state === undefined) throw new SourceError('unsupported', 'HAProxy 2.4 or later is needed');
      else if (value === 1) row.status = state;
    }
  return { info: readInfo(samples), rows: Array.from(rows.values(), toRow) };
}

interface ParsedRow extends Pick<HaproxyRow, 'kind' | 'name' | 'proxy'> {
  readonly numbers: Map<string, number>;
  status: string;
}

const toRow = ({ kind, name, numbers, proxy, status }: ParsedRow): HaproxyRow => ({
  kind,
  name,
  proxy,
  /** HAProxy's exporter reports disabled frontends as UP, so only DOWN is reliable. */
  text: (column) => (column !== STATUS || (kind === 'frontend' && status === 'UP') ? '' : status),
  number: (column) => (Number.isNaN(numbers.get(column)) ? undefined : numbers.get(column)),
});

function readInfo(samples: Samples): ReadonlyMap<string, string> {
  const version = samples.get(BUILD_INFO_FAMILY)?.[0]?.labels['version'] ?? '';
  const values = infoKeysAndFamilies.flatMap(([key, family]) => {
    const value = samples.get(family)?.[0]?.value;
    return value === undefined || Number.isNaN(value) ? [] : [[key, String(value)] as const];
  });
  return new Map([['Version', version], ...values]);
}
