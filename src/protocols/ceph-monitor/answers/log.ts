import { type JsonObject, objectsOf, textIn } from '../../json.ts';

/** A line of the cluster log, or a crash. */
export interface LogLine {
  readonly id: string;
  readonly atMs: number;
  /** Such as `mds.a`. */
  readonly daemon: string;
  /** Only known for a crash. */
  readonly host?: string | undefined;
  readonly level: 'error' | 'warning';
  readonly text: string;
}

/** A CephFS client that an MDS has added to the blocklist. */
export interface Eviction {
  readonly atMs: number;
  /** As in the blocklist: `10.0.0.11:0/2248551356`. */
  readonly address: string;
  /** The host name and the user that the client has stated. Only the log of a timeout has them. */
  readonly host: string | undefined;
  readonly user: string | undefined;
  readonly reason: string;
}

const levels: ReadonlyMap<unknown, LogLine['level']> = new Map([
  ['[WRN]', 'warning'],
  ['[SEC]', 'warning'],
  ['[ERR]', 'error'],
]);

/** The monitors repeat the active health checks with their details, which `health` returns. */
const healthReport = /^(overall HEALTH_|Health (detail|check update):|\[(WRN|ERR)\] [A-Z_]+:| {4})/;
const blocklisting = /^Evicting \(and bl[ao]cklisting\) client session (\d+) \((?:v[12]:)?(\S{1,80})\)/;
const evictionReasons = /^(?:evicting unresponsive client (?:([\w.-]+)(?::(\S+))? \()?|client id )(\d+)\b/;

/** Crashes have a time with a space instead of the `T` in some releases. */
const timeAt = (item: JsonObject, key: string): number =>
  Date.parse(textIn(item, key)?.replace(/[ _]/, 'T') ?? '') || 0;

/** `log last`: the warnings and errors, and the evictions, oldest first. */
export function decodeLog(answer: unknown): {
  readonly lines: readonly LogLine[];
  readonly evictions: readonly Eviction[];
} {
  const lines: LogLine[] = [];
  const evictions: Eviction[] = [];
  const reasons = new Map<string | undefined, Pick<Eviction, 'host' | 'user' | 'reason'>>();
  for (const entry of objectsOf(answer)) {
    if (entry['channel'] !== 'cluster') continue;
    const [text = '', daemon = 'ceph'] = [textIn(entry, 'message'), textIn(entry, 'name')];
    const [atMs, level] = [timeAt(entry, 'stamp'), levels.get(entry['priority'])];
    if (level && !healthReport.test(text))
      lines.push({ id: `${atMs} ${Number(entry['seq'])}`, atMs, daemon, level, text });
    const [isReason, host, user, client] = evictionReasons.exec(text) ?? [];
    if (isReason) reasons.set(client, { host, user, reason: text });
    const [, session, address] = blocklisting.exec(text) ?? [];
    if (address)
      evictions.push({ atMs, address, host: undefined, user: undefined, reason: text, ...reasons.get(session) });
  }
  return { lines, evictions };
}

/** `crash ls-new`: the crashes that are not archived. */
export const decodeCrashes = (answer: unknown): readonly LogLine[] =>
  objectsOf(answer).map((crash) => {
    const daemon = textIn(crash, 'entity_name') ?? 'unknown';
    const reason =
      textIn(crash, 'assert_msg') ?? textIn(crash, 'assert_condition') ?? textIn(crash, 'mgr_python_exception');
    const id = textIn(crash, 'crash_id')?.slice(0, 100) ?? '';
    const text = `${daemon} has crashed${reason ? `: ${reason.trim()}` : ''} (ceph crash info ${id})`;
    return {
      id,
      atMs: timeAt(crash, 'timestamp'),
      daemon,
      host: textIn(crash, 'utsname_hostname'),
      level: 'error',
      text,
    };
  });
