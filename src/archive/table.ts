import { DAY_MS } from '../engine/units.ts';
import { isNamedAfterInstance } from '../usage/measures.ts';
import { overlapMs, type Period } from './calendar.ts';
import type { Journal } from './journal.ts';
import { checksumOf } from './lines.ts';
import type { Renames } from './renames.ts';

/** The names of the columns of all rows that refer to its id. */
interface Header {
  readonly id: string;
  readonly names: readonly string[];
}

interface StoredRow extends Period {
  readonly header: string;
  /** Columns after those of the header, so that short-lived instances do not need a new one. */
  readonly more?: readonly string[] | undefined;
  /** The time at which the instances had these names, if one was renamed after the start of the row. */
  readonly namedAtMs?: number | undefined;
}

/** Rows with the same columns. */
export interface Rows<Cells> {
  readonly names: readonly string[];
  readonly rows: readonly (Period & Cells)[];
}

/** A `draft` is a row that has not ended; see `Journal.draft`. */
export type RowKind = 'final' | 'draft';

/** A header is repeated after this time, which limits the cost of a damaged one. */
const HEADER_MS = 3.5 * DAY_MS;

/** A file of the journal with one row per period, and one column per name: `KIND ID`. */
export class Table<Cells extends object> {
  readonly #journal: Journal;
  readonly #name: string;
  readonly #renames: Renames;
  #header = { id: '', names: new Set<string>(), atMs: 0 };

  constructor(journal: Journal, name: string, renames: Renames) {
    this.#renames = renames;
    this.#journal = journal;
    this.#name = name;
  }

  /** @param encode gets the item of each column */
  append<Item>(
    { fromMs, toMs }: Period,
    items: ReadonlyMap<string, Item | undefined>,
    encode: (columns: readonly (Item | undefined)[]) => Cells,
    kind: RowKind,
  ): void {
    const namedAtMs = this.#renames.latestMs;
    const create = (isContinued: boolean) => {
      const names = [...items.keys()];
      const added = names.filter((name) => !this.#header.names.has(name));
      const isReused = isContinued && fromMs - this.#header.atMs < HEADER_MS && added.length <= names.length / 4;
      const header = isReused
        ? this.#header
        : { id: checksumOf(JSON.stringify(names)), names: new Set(names), atMs: fromMs };
      if (kind === 'final') this.#header = header;
      const more = isReused ? added : [];
      const row: StoredRow = {
        fromMs,
        toMs,
        header: header.id,
        more: more.length > 0 ? more : undefined,
        namedAtMs: namedAtMs > fromMs ? namedAtMs : undefined,
        ...encode([...header.names, ...more].map((name) => items.get(name))),
      };
      return isReused ? [row] : [{ id: header.id, names }, row];
    };
    if (kind === 'draft') this.#journal.draft(this.#name, { fromMs, toMs }, create);
    else this.#journal.append(this.#name, fromMs, create);
  }

  /**
   * The rows that overlap a period, with the present names of instances. It holds one week in memory at a time.
   * @param select gets all rows of a week, also those without a header
   */
  *read(period: Period, select = <Row extends Period>(rows: readonly Row[]) => rows): Generator<Rows<Cells>> {
    for (const weekMs of this.#journal.weeks(period)) {
      const headers = new Map<string, readonly string[]>();
      const all: (StoredRow & Cells)[] = [];
      for (const record of this.#journal.read<Header | (StoredRow & Cells)>(this.#name, weekMs))
        if ('names' in record) headers.set(record.id, record.names);
        else all.push(record);
      const within = select(all).filter((row) => overlapMs(row, period) > 0);
      const keyOf = (row: StoredRow) =>
        [row.header, this.#renames.nextAfter(namedAt(row)), ...(row.more ?? [])].join('\n');
      for (const rows of Map.groupBy(within, keyOf).values()) {
        const first = rows[0] as StoredRow;
        const names = headers.get(first.header)?.concat(first.more ?? []);
        if (names) yield { names: this.#followRenames(names, namedAt(first)), rows };
      }
    }
  }

  #followRenames(names: readonly string[], atMs: number): readonly string[] {
    if (this.#renames.latestMs <= atMs) return names;
    return names.map((name) => {
      const kind = name.slice(0, name.indexOf(' '));
      const id = name.slice(kind.length + 1);
      return isNamedAfterInstance(kind, id) ? `${kind} ${this.#renames.follow(id, atMs)}` : name;
    });
  }
}

const namedAt = ({ fromMs, namedAtMs }: StoredRow): number => namedAtMs ?? fromMs;
