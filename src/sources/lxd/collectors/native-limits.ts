import { yieldIfNeeded } from '../../../engine/event-loop.ts';
import { sum } from '../../../engine/lists.ts';
import { DEFAULT_MAX_SERIES, requireAtMost } from '../../../engine/size-limits.ts';
import type { Instance } from '../../../protocols/lxd/api.ts';
import { deviceKinds, readLabel } from './device-ranks.ts';
import { InstanceTally, type LeftOut, LineSet } from './instance-tally.ts';

/** Comments, and the samples of the daemon and of an IncusOS host. */
const MAX_OTHER_LINES = 100_000;
/** The part of `max_series` that instances can't use: the other lines, and the series of the member's other collectors. */
const RESERVED_SERIES = MAX_OTHER_LINES + 50_000;
/** These are new, hidden from this identity, or made up by a guest. */
const MAX_UNLISTED_INSTANCES = 5000;
/** The longest real lines have the mount points of Kubernetes, and about 500 bytes. */
const MAX_LINE_BYTES = 2048;

const LINES_PER_YIELD = 1024;
const LINE_FEED = 0x0a;

/** A `max_series` below the default only drops series, and leaves the facts complete. */
export const maxInstanceLines = (maxSeries = 0): number => Math.max(maxSeries, DEFAULT_MAX_SERIES) - RESERVED_SERIES;

export interface PageLimits {
  /** `lxd_` or `incus_`. */
  readonly prefix: string;
  /** For the samples of all instances together. */
  readonly maxLines: number;
  /** Returns a listed instance with its last known state. */
  readonly findInstance: (key: string) => Instance | undefined;
}

export interface LimitedPage {
  readonly text: Buffer;
  /** Samples of instances in `text`. */
  readonly instanceLines: number;
  readonly droppedLines: number;
  readonly leftOut: readonly LeftOut[];
}

/**
 * Removes from a response of `/1.0/metrics` what exceeds the limits, before it becomes series and facts. An instance
 * with too many devices only loses its own samples.
 * @throws SourceError `too_large` if too many lines belong to no instance
 */
export async function limitPage(text: Buffer, limits: PageLimits): Promise<LimitedPage> {
  const page = new PageTally(limits);
  const setsByLine: LineSet[] = [];
  for (let start = 0, end = 0; start < text.length; start = end) {
    end = text.indexOf(LINE_FEED, start) + 1 || text.length;
    const set = end - start > MAX_LINE_BYTES ? page.tooLong : page.setOf(text.toString('utf8', start, end));
    set.lines++;
    if (setsByLine.push(set) % LINES_PER_YIELD > 0) continue;
    requireAtMost(page.others.lines, MAX_OTHER_LINES, 'lines that belong to no instance');
    await yieldIfNeeded();
  }
  const instanceLines = page.applyLimits();
  const droppedLines = setsByLine.length - instanceLines - page.others.lines;
  if (droppedLines === 0) return { text, instanceLines, droppedLines, leftOut: [] };
  return { text: await copyKeptLines(text, setsByLine), instanceLines, droppedLines, leftOut: page.listLeftOut() };
}

async function copyKeptLines(text: Buffer, setsByLine: readonly LineSet[]): Promise<Buffer> {
  const parts: Buffer[] = [];
  let partStart = 0;
  let start = 0;
  for (const [index, { isKept }] of setsByLine.entries()) {
    const end = text.indexOf(LINE_FEED, start) + 1 || text.length;
    if (!isKept && start > partStart) parts.push(text.subarray(partStart, start));
    if (!isKept) partStart = end;
    start = end;
    if (index % LINES_PER_YIELD === 0) await yieldIfNeeded();
  }
  return Buffer.concat([...parts, text.subarray(partStart)]);
}

/** Assigns the lines of a response to instances. */
class PageTally {
  readonly others = new LineSet();
  readonly tooLong = Object.assign(new LineSet(), { isKept: false });
  readonly #ofFurtherInstances = Object.assign(new LineSet(), { isKept: false });
  readonly #instances = new Map<string, InstanceTally>();
  readonly #limits: PageLimits;
  #unlistedCount = 0;
  /** Of the previous sample, because the samples of a family are adjacent. */
  #family = '';
  #kind: (typeof deviceKinds)[number] | undefined;

  constructor(limits: PageLimits) {
    this.#limits = limits;
  }

  setOf(line: string): LineSet {
    const { prefix } = this.#limits;
    const brace = line.indexOf('{');
    if (brace < 0 || !line.startsWith(prefix)) return this.others;
    const labels = line.slice(brace + 1, line.lastIndexOf('}'));
    const name = readLabel(labels, 'name');
    const project = readLabel(labels, 'project');
    if (name === undefined || project === undefined) return this.others;
    if (brace !== this.#family.length || !line.startsWith(this.#family)) {
      this.#family = line.slice(0, brace);
      this.#kind = deviceKinds.find(({ families }) => line.startsWith(families, prefix.length));
    }
    const key = `${project}/${name}`;
    const tally = this.#instances.get(key) ?? this.#addInstance(key);
    return tally?.setOf(this.#kind, labels) ?? this.#ofFurtherInstances;
  }

  /** If the instances still have too many lines, drops the unlisted and then the largest ones. Returns the remaining lines. */
  applyLimits(): number {
    const sizes = [...this.#instances.values()].map((tally) => ({ tally, lines: tally.applyLimits() }));
    let total = sum(sizes.map(({ lines }) => lines));
    if (total <= this.#limits.maxLines) return total;
    sizes.sort(
      (a, b) =>
        Number(!b.tally.instance) - Number(!a.tally.instance) ||
        b.lines - a.lines ||
        (a.tally.key < b.tally.key ? 1 : -1),
    );
    for (const { lines, tally } of sizes) {
      if (total <= this.#limits.maxLines) break;
      tally.dropAll();
      total -= lines;
    }
    return total;
  }

  listLeftOut(): readonly LeftOut[] {
    const leftOut = [...this.#instances.values()].flatMap((tally) => tally.listLeftOut());
    if (this.#ofFurtherInstances.lines > 0)
      leftOut.push({ instance: 'unlisted instances', kind: 'samples', affectsFacts: true });
    return leftOut;
  }

  #addInstance(key: string): InstanceTally | undefined {
    const instance = this.#limits.findInstance(key);
    if (!instance && ++this.#unlistedCount > MAX_UNLISTED_INSTANCES) return undefined;
    const tally = new InstanceTally(key, instance);
    this.#instances.set(key, tally);
    return tally;
  }
}
