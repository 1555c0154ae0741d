import { crc32 } from 'node:zlib';
import { canBeShortLived, isNamedAfterInstance, type Measure } from '../usage/measures.ts';
import type { Period } from './calendar.ts';
import { tryAll } from './journal.ts';
import type { Journals } from './journals.ts';
import { type Grid, type Mean, Means, periodOf } from './means.ts';
import { type RowKind, type Rows, Table } from './table.ts';

interface Cells {
  /** In base64, the upper three bytes of a Float32 for each column. They have four significant digits. */
  readonly values: string;
  /** By column. */
  readonly gaps?: Readonly<Record<number, Mean['gap']>>;
  readonly amounts?: Readonly<Record<number, number>>;
}

const float = Buffer.alloc(4);

function encode(means: readonly (Mean | undefined)[]): Cells {
  const bytes = Buffer.alloc(3 * means.length);
  const gaps: [number, Mean['gap']][] = [];
  const amounts: [number, number][] = [];
  for (const [column, mean] of means.entries()) {
    float.writeFloatBE(mean?.value ?? Number.NaN);
    bytes.writeUIntBE((float.readUInt32BE() + 0x80) >>> 8, 3 * column, 3);
    if (mean?.gap) gaps.push([column, mean.gap]);
    if (mean?.amount !== undefined) amounts.push([column, Number(mean.amount.toPrecision(4))]);
  }
  return {
    values: bytes.toString('base64'),
    ...(gaps.length > 0 && { gaps: Object.fromEntries(gaps) }),
    ...(amounts.length > 0 && { amounts: Object.fromEntries(amounts) }),
  };
}

function valueAt(bytes: Buffer, column: number): number {
  float.writeUInt32BE(bytes.readUIntBE(3 * column, 3) * 0x100);
  return float.readFloatBE();
}

/** Forecasts read the disk usage of all objects at once, so these measures share a file. */
const measuresOfSpace: readonly Measure[] = [
  'poolUsed',
  'poolSize',
  'cephPoolStored',
  'cephPoolSize',
  'volumeUsed',
  'filesystemUsed',
  'filesystemSize',
];
/** The other values of a thing are in one of this many files, so that its page reads only that. */
const FILES = 16;
const fileAt = (index: number): string => `values-${index.toString(16)}`;

export type SeriesId = readonly [measure: Measure, id: string];

export const fileOfSeries = ([measure, id]: SeriesId): string =>
  measuresOfSpace.includes(measure) ? 'space' : fileAt(crc32(id) % FILES);

const nameOf = ([measure, id]: SeriesId): string => `${measure} ${id}`;

function addRows(found: Map<string, Means | undefined>, { names, rows }: Rows<Cells>, grid: Grid): void {
  const columns = [...names.entries()].filter(([, name]) => found.has(name));
  for (const row of columns.length > 0 ? rows : []) {
    const bytes = Buffer.from(row.values, 'base64');
    for (const [column, name] of columns) {
      const value = valueAt(bytes, column);
      if (!Number.isFinite(value)) continue;
      if (!found.get(name)) found.set(name, new Means(grid));
      found.get(name)?.add(row, { value, gap: row.gaps?.[column] });
    }
  }
}

export interface DecodedRow extends Period {
  readonly values: Float32Array;
  readonly gaps: Cells['gaps'];
  readonly amounts: Cells['amounts'];
}

/** Rows of one file with the same columns. */
export interface Block {
  readonly file: number;
  readonly series: readonly SeriesId[];
  readonly rows: readonly DecodedRow[];
}

function decodeRows({ names: { length }, rows }: Rows<Cells>): readonly DecodedRow[] {
  // The last column is also read as four bytes.
  const bytes = Buffer.alloc(3 * length + 1);
  const view = new DataView(bytes.buffer);
  const all = new Int32Array(rows.length * length);
  const decoded: DecodedRow[] = [];
  for (const { amounts, fromMs, gaps, toMs, values } of rows) {
    const start = decoded.length * length;
    bytes.write(values, 'base64');
    for (let column = 0; column < length; column++) all[start + column] = view.getInt32(3 * column) & ~0xff;
    decoded.push({ fromMs, toMs, gaps, amounts, values: new Float32Array(all.buffer, 4 * start, length) });
  }
  return decoded;
}

function seriesOf(name: string): SeriesId {
  const space = name.indexOf(' ');
  return [name.slice(0, space) as Measure, name.slice(space + 1)];
}

type Tier = 'lasting' | 'young';
const tiers: readonly Tier[] = ['lasting', 'young'];

/** The means of all values that have a graph. */
export class ValueFiles {
  readonly #journals: Journals;
  readonly #isYoung: (series: SeriesId) => boolean;
  readonly #tables = { lasting: new Map<string, Table<Cells>>(), young: new Map<string, Table<Cells>>() };

  constructor(journals: Journals, isYoung: (series: SeriesId) => boolean = () => false) {
    this.#journals = journals;
    this.#isYoung = isYoung;
  }

  /** @param period within one day of UTC. @throws the first error, after it has tried all files */
  append(period: Period, means: Iterable<readonly [SeriesId, Mean | undefined]>, kind: RowKind = 'final'): void {
    const rows = new Map<Table<Cells>, Map<string, Mean>>();
    for (const [series, mean] of means) {
      if (!mean) continue;
      const tier = canBeShortLived(series[0]) && this.#isYoung(series) ? 'young' : 'lasting';
      rows.getOrInsertComputed(this.#table(tier, fileOfSeries(series)), () => new Map()).set(nameOf(series), mean);
    }
    tryAll(rows, ([table, columns]) => table.append(period, columns, encode, kind));
  }

  /** The result has the order of `wanted`. A series without a value in the grid is undefined. */
  read(wanted: readonly SeriesId[], grid: Grid): readonly (Means | undefined)[] {
    const found = new Map<string, Means | undefined>(wanted.map((series) => [nameOf(series), undefined]));
    for (const table of new Set(wanted.flatMap((series) => this.#tablesOf(series))))
      for (const group of table.read(periodOf(grid))) addRows(found, group, grid);
    return wanted.map((series) => found.get(nameOf(series)));
  }

  /** All series except disk usage (`measuresOfSpace`). */
  *scan(period: Period): Generator<Block> {
    for (const [index, tier] of tiers.entries())
      for (let file = 0; file < FILES; file++)
        for (const group of this.#table(tier, fileAt(file)).read(period))
          yield { file: index * FILES + file, series: group.names.map(seriesOf), rows: decodeRows(group) };
  }

  #tablesOf([measure, id]: SeriesId): readonly Table<Cells>[] {
    if (!canBeShortLived(measure)) return [this.#table('lasting', fileOfSeries([measure, id]))];
    const ids = isNamedAfterInstance(measure, id) ? [...this.#journals.renames.aliasesOf(id)] : [id];
    return tiers.flatMap((tier) => ids.map((alias) => this.#table(tier, fileOfSeries([measure, alias]))));
  }

  #table(tier: Tier, file: string): Table<Cells> {
    const create = () => new Table<Cells>(this.#journals[tier], file, this.#journals.renames);
    return this.#tables[tier].getOrInsertComputed(file, create);
  }
}
