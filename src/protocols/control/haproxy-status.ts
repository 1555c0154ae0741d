import { SourceError } from '../../engine/errors.ts';
import { MAX_LIST_ITEMS, requireAtMost } from '../../engine/size-limits.ts';

/** A line of `show stat`. https://docs.haproxy.org/2.6/management.html#9.1 */
export interface HaproxyRow {
  readonly proxy: string;
  readonly kind: 'frontend' | 'backend' | 'server';
  readonly name: string;
  text(column: string): string;
  /** Undefined for empty columns, such as HTTP counters of a TCP proxy. */
  number(column: string): number | undefined;
}

export interface HaproxyStatus {
  /** From `show info`, such as `Maxconn`. */
  readonly info: ReadonlyMap<string, string>;
  readonly rows: readonly HaproxyRow[];
  /**
   * Domain name of each server that HAProxy resolves, by `backend/server`. All servers of a `server-template` have
   * the same domain name. Undefined if `show servers state` is not allowed.
   */
  readonly domains?: ReadonlyMap<string, string>;
  /** Drained servers, as `backend/server`. `show stat` only reports DRAIN while the health check succeeds. */
  readonly drained?: ReadonlySet<string>;
  /** Failed reloads since the last successful one; undefined without a master, or before HAProxy 2.5. */
  readonly failedReloads?: number;
  /** Old workers that still have connections after a reload; undefined without a master. */
  readonly oldWorkers?: number;
}

const proxyKinds = ['frontend', 'backend', 'server'] as const;

/** Decodes `show info`, `show stat`, `show servers state` and `show proc`. @throws SourceError `protocol` */
export function readHaproxyStatus(text: string): HaproxyStatus {
  const table = /^# (pxname,.*)\n((?:.+\n)*)/m.exec(text);
  if (!table) throw new SourceError('protocol', `unexpected response to show stat: ${text.trim().slice(0, 80)}`);
  const columns = new Map(splitLine(table[1] as string).map((name, index) => [name, index]));
  const rows = (table[2] as string).trimEnd().split('\n').filter(Boolean);
  requireAtMost(rows.length, MAX_LIST_ITEMS, 'proxies and servers');
  const failedReloads = /^\d+\s+master\s.*\[failed: (\d+)\]/m.exec(text)?.[1];
  const states = readServerStates(text);
  const oldWorkers = /^# old workers\n((?:\d.*\n?)*)/m.exec(text)?.[1];
  return {
    info: new Map([...text.matchAll(/^([\w -]+): (.*)$/gm)].map(([, name = '', value = '']) => [name, value])),
    rows: rows.flatMap((line) => decodeRow(splitLine(line), columns)),
    ...states,
    ...(failedReloads === undefined ? {} : { failedReloads: Number(failedReloads) }),
    ...(oldWorkers === undefined ? {} : { oldWorkers: oldWorkers.split('\n').filter(Boolean).length }),
  };
}

/** Bits of `srv_admin_state`: drained by a command, or because a tracked server is. */
const DRAIN_BITS = 0x08 | 0x10;

/** https://docs.haproxy.org/2.6/management.html#9.3-show%20servers%20state */
function readServerStates(text: string): Pick<HaproxyStatus, 'domains' | 'drained'> {
  const table = /^# (be_id .*)\n((?:.+\n?)*)/m.exec(text);
  if (!table) return {};
  const columns = (table[1] as string).split(' ');
  const rows = (table[2] as string).split('\n').map((line) => line.split(' '));
  const read = (row: readonly string[], column: string) => row[columns.indexOf(column)] ?? '-';
  const idOf = (row: readonly string[]) => `${read(row, 'be_name')}/${read(row, 'srv_name')}`;
  const domains = new Map(
    rows.flatMap((row) => {
      // With SRV records, `srv_fqdn` differs between the servers of a template, so the record's name is preferred.
      const domain = [read(row, 'srvrecord'), read(row, 'srv_fqdn')].find((name) => name !== '-');
      return domain === undefined ? [] : [[idOf(row), domain]];
    }),
  );
  const drained = rows.filter((row) => Number(read(row, 'srv_admin_state')) & DRAIN_BITS).map(idOf);
  return { domains, drained: new Set(drained) };
}

function decodeRow(values: readonly string[], columns: ReadonlyMap<string, number>): HaproxyRow[] {
  const text = (column: string) => values[columns.get(column) ?? -1] ?? '';
  const kind = proxyKinds[Number(text('type'))];
  // `option socket-stats` adds lines for listeners, which are ignored.
  if (!kind) return [];
  const number = (column: string) => (/^\d+$/.test(text(column)) ? Number(text(column)) : undefined);
  return [{ proxy: text('pxname'), kind, name: text('svname'), text, number }];
}

/** Longer lines are truncated. HAProxy's default buffer for a line is only 16 kB (`tune.bufsize`). */
const MAX_LINE_LENGTH = 65_536;

/** Values that contain commas or quotes are quoted. */
const splitLine = (line: string): readonly string[] =>
  [...line.slice(0, MAX_LINE_LENGTH).matchAll(/("(?:[^"]|"")*"|[^,]*)(?:,|$)/g)].map(([, value = '']) =>
    value.startsWith('"') ? value.slice(1, -1).replaceAll('""', '"') : value,
  );
