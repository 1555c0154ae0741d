import type { App } from '../../../src/app.ts';
import { members } from '../../../src/demo/rack.ts';
import { preparePreflight } from '../../../src/preflight/preflight.ts';
import { allFindingsOf, findingsOf } from '../../../src/verdict/incidents/verdict.ts';

interface Item {
  readonly value: string;
  readonly sinceMs?: number;
}

/** What the owner sees after a read, by the name of each item. */
export interface Sight {
  readonly atMs: number;
  readonly items: ReadonlyMap<string, Item>;
}

export function look(app: App): Sight {
  const { history, latest } = app.evaluator.records;
  if (!latest) throw new Error('nothing has been read');
  const { verdict } = latest;
  const items = new Map<string, Item>([['state', { value: verdict.state }]]);
  for (const { isUnconfirmed, key, labels = {}, member = '', name, sinceMs, state } of findingsOf(verdict))
    if (!isUnconfirmed) items.set(key, { value: `${state} ${name} ${member} ${JSON.stringify(labels)}`, sinceMs });
  for (const { cause, key, sinceMs, state } of verdict.incidents)
    if (!cause.isUnconfirmed) items.set(`incident ${key}`, { value: state, sinceMs });
  for (const { check, fromMs, state, thing, toMs } of history.entries)
    if (toMs === undefined)
      items.set(`history ${check} ${thing}`, { value: state === 'unknown' ? state : 'open', sinceMs: fromMs });
  const preflight = preparePreflight(latest.input, { findings: allFindingsOf(verdict) });
  for (const { name } of members) items.set(`preflight ${name}`, { value: preflight(name).answer });
  return { atMs: Date.now(), items };
}

/** A timeout of one twin delays its result, and with it the start that a source reports. */
const MAX_JITTER_MS = 2000;

/**
 * A new process has no caches, so it can be the first to see a fault. It has no last facts either, so what a silent
 * source has listed is unknown at once. But no fault may end early, or become unknown.
 */
function mayBeEarly(name: string, own: Item | undefined, steady: Item | undefined): boolean {
  if (name.startsWith('preflight')) return own?.value !== 'yes';
  if (name === 'state') return steady?.value === 'ok';
  return !steady || steady.value === own?.value || steady.value.startsWith('unknown');
}

/**
 * A repair can be seen early while another fault is confirmed late: an IPMI event log takes two reads. The state is then
 * unknown, which the steady twin never shows. The incidents themselves are still compared.
 */
function isStateOfLateIncidents({ items }: Sight): boolean {
  const incidents = [...items].filter(([name]) => name.startsWith('incident '));
  const isUnknown = (item: Item | undefined) => item?.value === 'unknown';
  return isUnknown(items.get('state')) && incidents.length > 0 && incidents.every(([, item]) => isUnknown(item));
}

/**
 * The items in which the interrupted twin differs from the steady one. It may be late, so each earlier value counts.
 * @param allowed what the steady twin has shown within the allowed delay, and shows now
 * @param last what it shows at the end
 * @param before its last sight before the interruption. What has begun by then must keep its start.
 */
export function listDifferences(
  sight: Sight,
  allowed: readonly Sight[],
  last: Sight,
  before: Sight,
): readonly string[] {
  const isSame = (own: Item | undefined, steady: Item | undefined) => {
    if (own?.value !== steady?.value) return false;
    const { sinceMs = 0 } = steady ?? {};
    const lateMs = (own?.sinceMs ?? 0) - sinceMs;
    return sinceMs > before.atMs ? lateMs > -MAX_JITTER_MS : Math.abs(lateMs) < MAX_JITTER_MS;
  };
  const describe = (item: Item | undefined) =>
    item ? `${item.value} (${Math.round((sight.atMs - (item.sinceMs ?? sight.atMs)) / 1000)} s old)` : 'absent';
  const differences: string[] = [];
  for (const name of new Set([sight, ...allowed].flatMap(({ items }) => [...items.keys()]))) {
    const own = sight.items.get(name);
    const steady = allowed.at(-1)?.items.get(name);
    const isEarly =
      own?.value === last.items.get(name)?.value && (own === undefined || own.value !== before.items.get(name)?.value);
    if (isEarly && mayBeEarly(name, own, steady)) continue;
    if (name === 'state' && isStateOfLateIncidents(sight)) continue;
    if (!allowed.some(({ items }) => isSame(own, items.get(name))))
      differences.push(`${name}: ${describe(own)} instead of ${describe(steady)}`);
  }
  return differences;
}

/** The incidents whose start on the card is not that of their cause, of their line in the history, or of the headline. */
export function listSecondStarts({ evaluator: { records } }: App): readonly string[] {
  const { groups = [], sinceMs: headlineMs, state } = records.latest?.verdict ?? {};
  const problems = state === 'ok' || groups.some(({ sinceMs }) => sinceMs === headlineMs) ? [] : ['the headline'];
  for (const { causes, key, sinceMs } of groups.filter(({ cause }) => !cause.isUnconfirmed)) {
    const lines = records.history.entries.filter(({ causeKeys }) => causes.some((one) => causeKeys?.includes(one.key)));
    const starts = [
      sinceMs,
      Math.min(...causes.map((one) => one.sinceMs)),
      Math.min(...lines.map(({ fromMs }) => fromMs)),
    ];
    if (new Set(starts).size > 1)
      problems.push(`${key}: card, cause, history: ${starts.map((atMs) => atMs - sinceMs)}`);
  }
  return problems;
}
