import { DAY_MS } from '../engine/units.ts';
import { overlapMs, type Period } from './calendar.ts';
import { checksumOf, type Journal } from './journal.ts';

/** The names of the columns of all rows that refer to its id. */
interface Header {
  readonly id: string;
  readonly names: readonly string[];
}

interface StoredRow extends Period {
  readonly header: string;
  /** Columns after those of the header, so that short-lived instances do not need a new one. */
  readonly more?: readonly string[];
}

/** Rows with the same columns. */
export interface Rows<Cells> {
  readonly names: readonly string[];
  readonly rows: readonly (Period & Cells)[];
}

/** A header is repeated after this time, which limits the cost of a damaged one. */
const HEADER_MS = 3.5 * DAY_MS;

/** A file of the journal with one row per period, and one column per name. */
export class Table<Cells extends object> {
  readonly #journal: Journal;
  readonly #name: string;
  #header = { id: '', names: new Set<string>(), atMs: 0 };

  constructor(journal: Journal, name: string) {
    this.#journal = journal;
    this.#name = name;
  }

  /** @param encode gets the item of each column */
  append<Item>(
    { fromMs, toMs }: Period,
    items: ReadonlyMap<string, Item | undefined>,
    encode: (columns: readonly (Item | undefined)[]) => Cells,
  ): void {
    this.#journal.append(this.#name, fromMs, (isContinued) => {
      const names = [...items.keys()];
      const added = names.filter((name) => !this.#header.names.has(name));
      const isReused = isContinued && fromMs - this.#header.atMs < HEADER_MS && added.length <= names.length / 4;
      if (!isReused) this.#header = { id: checksumOf(JSON.stringify(names)), names: new Set(names), atMs: fromMs };
      const [{ id }, more] = [this.#header, isReused ? added : []];
      const cells = encode([...this.#header.names, ...more].map((name) => items.get(name)));
      const row: StoredRow = { fromMs, toMs, header: id, ...(more.length > 0 && { more }), ...cells };
      return isReused ? [row] : [{ id, names }, row];
    });
  }

  /**
   * The rows that overlap a period. It holds one week in memory at a time.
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
      for (const rows of Map.groupBy(within, ({ header, more = [] }) => header + more.join('\n')).values()) {
        const { header, more = [] } = rows[0] as StoredRow;
        const names = headers.get(header)?.concat(more);
        if (names) yield { names, rows };
      }
    }
  }
}
