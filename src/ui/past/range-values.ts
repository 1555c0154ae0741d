import { NO_SERVER } from '../../archive/server-sums.ts';
import { sumNames, type UsageSums } from '../../archive/usage-sums.ts';
import { isRunning } from '../../model/cluster-view.ts';
import { instanceName, instancesByName } from '../../model/instances/index-of-instances.ts';
import { meanOfInstance } from '../../report/usage.ts';
import { periodOfRange } from '../../report/usage-periods.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { hasGraph, type Measure } from '../../usage/measures.ts';
import { ranges, sumTraces, type Trace } from '../../usage/ring.ts';
import { type Page, rangeLabels, rangeOf } from '../context.ts';

const lastKnownByPage = new WeakMap<Page, ReadonlyMap<string, InstanceFacts>>();
const sumsByPage = new WeakMap<Page, UsageSums | undefined>();
const hostedByPage = new WeakMap<Page, ReadonlyMap<string, readonly InstanceFacts[]>>();

/** The last known instances stand in while the list cannot be read. */
export function instancesById(page: Page): ReadonlyMap<string, InstanceFacts> {
  const known = lastKnownByPage.get(page) ?? instancesByName(page.facts);
  if (known.size > 0) return known;
  const lastKnown = new Map(page.records.lastKnown.instances?.items.map((one) => [instanceName(one), one]));
  lastKnownByPage.set(page, lastKnown);
  return lastKnown;
}

interface TableValues {
  /** For the heading of a column. Absent for current values. */
  readonly subtitle?: string;
  value(id: string): number | undefined;
  trace(id: string): Trace | undefined;
}

/** Tables show the present with the default range, and a mean with a longer one. A stopped instance counts as zero. */
export function tableValues(page: Page, measure: Measure): TableValues {
  const { atMs, records, usage } = page;
  const range = rangeOf(page);
  const trace = (id: string) => records.trace(measure, id, range, atMs);
  if (range === 'hour' || !hasGraph(measure)) return { value: (id) => usage.now(measure, id), trace };
  const subtitle = `${rangeLabels[range]} mean`;
  const scope = { range, nowMs: atMs, placement: instancesById(page) };
  const meansOf = (id: string) => records.archive.values.summarize([measure, id], scope);
  const traceOf = (id: string) => meansOf(id)?.toTrace();
  const name = sumNames.find((sum) => sum === measure);
  if (!name) return { subtitle, value: (id) => meansOf(id)?.mean, trace: traceOf };
  const sums = sumsByPage.getOrInsertComputed(page, () => records.archive.usage.read(periodOfRange(range, atMs), atMs));
  return { subtitle, value: (id) => sums && meanOfInstance(sums, id, name), trace: traceOf };
}

/** The sum of the instances that are now on a server. Without a server, that of all, including deleted ones. */
export function readSum(page: Page, measure: Measure, server: string | undefined) {
  const { atMs, records, usage } = page;
  const range = rangeOf(page);
  const { steps } = ranges[range];
  const placement = instancesById(page);
  const idsByServer = Map.groupBy(usage.ids(measure), (id) => placement.get(id)?.member ?? NO_SERVER);
  const hosted = hostedByPage.get(page) ?? Map.groupBy(placement.values(), ({ member }) => member);
  hostedByPage.set(page, hosted);
  const parts = (server === undefined ? [...hosted.keys(), NO_SERVER] : [server]).map((name) => {
    const ids = idsByServer.get(name) ?? [];
    return {
      trace: records.archive.values.sum(measure, name, ids, { range, nowMs: atMs, placement }),
      currents: ids.map((id) => usage.now(measure, id)).filter((value) => value !== undefined),
      isExpected: hosted.get(name)?.some((one) => isRunning(one) || one.configUnknown),
    };
  });
  const expected = parts.filter(({ isExpected }) => isExpected);
  const currents = parts.flatMap((part) => part.currents);
  const sum = sumTraces(
    parts.map(({ trace }) => trace),
    steps,
  );
  return {
    current: currents.length > 0 ? currents.reduce((total, value) => total + value) : undefined,
    isPartial: currents.length > 0 && expected.some((part) => part.currents.length === 0),
    traces: sum.values.some(Number.isFinite)
      ? splitPartial(
          sum,
          expected.map(({ trace }) => trace),
        )
      : [],
  };
}

/** The steps with all summands, and the other ones. */
function splitPartial({ breaks, values }: Trace, summands: readonly Trace[]): readonly Trace[] {
  const isWhole = (step: number) => summands.every((one) => Number.isFinite(one.values[step]));
  return [true, false].map((wanted) => ({
    breaks,
    values: values.map((value, step) => (isWhole(step) === wanted ? value : Number.NaN)),
  }));
}
