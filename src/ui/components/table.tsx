import type { ComponentChildren } from 'preact';
import { formatCount } from '../../usage/format.ts';
import { type Page, usePage, type Visit } from '../context.ts';
import { readingNote } from '../past/reading-note.tsx';
import { containsAll, searchWords } from '../search-words.ts';
import { changeQuery } from '../urls.ts';
import { Card, Link, Unknown } from './basics.tsx';

export interface Column<Row> {
  /** Also names the column in the parameter `sort`. */
  readonly title: string;
  /** The period of its values, unless they are current. */
  readonly subtitle?: string | undefined;
  /** Its name in `?sort=`, if the title varies. */
  readonly key?: string;
  /** What the column is sorted by. It is left out if no row has a value. */
  readonly value: (row: Row) => number | string | undefined;
  /** By default, the value. */
  readonly cell?: (row: Row) => ComponentChildren;
  /** `number` is aligned to the right. It and `graph` are first sorted from high to low. `prose` wraps. */
  readonly kind?: 'number' | 'graph' | 'text' | 'prose' | 'days';
  /** On a phone, it follows the other columns. */
  readonly isExtra?: boolean;
  readonly help?: string;
  /** Its values are names of servers. It is left out if they all name the only one. */
  readonly namesServer?: true;
}

interface TableProps<Row> {
  readonly title: string;
  readonly rows: readonly Row[];
  readonly columns: readonly Column<Row>[];
  /** Prefix of its parameters. The main table of a page has none. */
  readonly id?: string;
  /** The text in which the filter of the page searches. */
  readonly textOf?: (row: Row) => string;
  /** The page has this title already. */
  readonly hidesTitle?: boolean;
  /** Shows only this many rows, without controls. */
  readonly limit?: number;
  readonly pageSize?: number;
  readonly aside?: ComponentChildren;
  /** A drawing above the rows. */
  readonly children?: ComponentChildren;
  /** A sentence below the rows. It is also shown without any. */
  readonly note?: string | undefined;
}

const PAGE_SIZE = 50;

/** A card with a table. Its filter, order and page are in the address. Nothing is rendered without rows. */
export function Table<Row>({
  aside,
  children,
  hidesTitle,
  id = '',
  limit,
  note,
  textOf,
  title,
  ...table
}: TableProps<Row>) {
  const visit = usePage();
  const foot = note && <p class="foot">{note}</p>;
  if (table.rows.length === 0)
    return foot ? (
      <Card title={title} id={id || undefined} aside={aside}>
        {[children, foot]}
      </Card>
    ) : null;
  const matching = filterRows(table.rows, textOf, searchWords(visit));
  const columns = table.columns.filter((column) => isInformative(column, table.rows, visit));
  const controls = controlsOf(visit, id, table.pageSize ?? PAGE_SIZE);
  const sorting = limit === undefined ? controls : undefined;
  const sorted = sortRows(matching, columns, sorting?.order ?? '');
  const first = sorting?.firstRow(sorted.length) ?? 0;
  const content = (
    <>
      {children}
      {noteOfMeans(table.columns, visit)}
      <div class="scroll">
        <table aria-label={title}>
          <thead>
            <tr>{columns.map((column) => headerCell(column, sorting))}</tr>
          </thead>
          <tbody>{bodyRows(sorted.slice(first, first + (limit ?? controls.size)), columns, sorting?.order)}</tbody>
        </table>
      </div>
      {sorted.length === 0 && <p class="empty">Nothing matches the filter.</p>}
      {sorting && sorted.length > controls.size && pager(controls, first, sorted.length)}
      {foot}
    </>
  );
  if (hidesTitle) return <div class="card">{content}</div>;
  return (
    <Card title={title} id={id || undefined} aside={aside}>
      {content}
    </Card>
  );
}

const filterRows = <Row,>(rows: readonly Row[], textOf: TableProps<Row>['textOf'], words: readonly string[]) =>
  textOf && words.length > 0 ? rows.filter((row) => containsAll(textOf(row), words)) : rows;

const noteOfMeans = <Row,>(columns: readonly Column<Row>[], page: Page) =>
  columns.some(({ subtitle }) => subtitle) && readingNote(page);

const isInformative = <Row,>({ namesServer, value }: Column<Row>, rows: readonly Row[], { onlyServer }: Page) =>
  rows.some((row) => value(row) !== undefined && !(namesServer && value(row) === onlyServer));

/** The parameters of one table, and the addresses that change them. */
function controlsOf(visit: Visit, id: string, size: number) {
  const [sort, page, anchor] = id === '' ? ['sort', 'page', ''] : [`${id}-sort`, `${id}-page`, `#${id}`];
  return {
    size,
    /** The key of a column, with `-` for a descending order. */
    order: visit.query.get(sort) ?? '',
    firstRow(count: number): number {
      const wanted = Number.parseInt(visit.query.get(page) ?? '', 10) || 1;
      return size * Math.max(0, Math.min(wanted, Math.ceil(count / size)) - 1);
    },
    sortUrl: (order: string) => changeQuery(visit, { [sort]: order, [page]: undefined }) + anchor,
    pageUrl: (firstRow: number) => changeQuery(visit, { [page]: String(firstRow / size + 1) }) + anchor,
  };
}
type Controls = ReturnType<typeof controlsOf>;

const keyOf = ({ key, title }: { readonly key?: string; readonly title: string }): string =>
  key ?? title.toLowerCase().replaceAll(/\W+/g, '-').replace(/-$/, '');

/** Sorts `web2` before `web10`. */
export const naturalKey = (text: string): string =>
  text.toLowerCase().replaceAll(/\d+/g, (digits) => digits.padStart(8, '0'));

/** Rows without a value come last in both directions. */
function sortRows<Row>(rows: readonly Row[], columns: readonly Column<Row>[], order: string): readonly Row[] {
  const column = columns.find((candidate) => keyOf(candidate) === order.replace(/^-/, ''));
  if (!column) return rows;
  const sign = order.startsWith('-') ? -1 : 1;
  const known: { readonly row: Row; readonly key: number | string }[] = [];
  const unknown: Row[] = [];
  for (const row of rows) {
    const value = column.value(row);
    if (value === undefined) unknown.push(row);
    else known.push({ row, key: typeof value === 'string' ? naturalKey(value) : value });
  }
  known.sort((a, b) => (a.key < b.key ? -sign : a.key > b.key ? sign : 0));
  return known.map(({ row }) => row).concat(unknown);
}

function classOf<Row>(column: Column<Row>, order = ''): string | undefined {
  const place = keyOf(column) === order.replace(/^-/, '') ? 'sorted' : column.isExtra && 'extra';
  return [column.kind, place].filter(Boolean).join(' ') || undefined;
}

function headerCell<Row>(column: Column<Row>, controls: Controls | undefined) {
  const [ascending, descending] = [keyOf(column), `-${keyOf(column)}`];
  const direction =
    controls?.order === ascending ? 'ascending' : controls?.order === descending ? 'descending' : undefined;
  const isDescendingNext = direction ? direction === 'ascending' : column.kind === 'number' || column.kind === 'graph';
  return (
    <th scope="col" class={classOf(column, controls?.order)} title={column.help} aria-sort={direction}>
      {column.subtitle && <small>{column.subtitle} </small>}
      {controls ? (
        <Link to={controls.sortUrl(isDescendingNext ? descending : ascending)}>{column.title}</Link>
      ) : (
        column.title
      )}
    </th>
  );
}

/** On a phone, the cells of a table with prose are not below their headers, so some need their titles. */
const labelOf = <Row,>({ isExtra, kind, subtitle, title }: Column<Row>) =>
  kind === 'number' || kind === 'graph' || (isExtra && kind !== 'prose')
    ? [title, subtitle].filter(Boolean).join(', ')
    : undefined;

function bodyRows<Row>(rows: readonly Row[], columns: readonly Column<Row>[], order?: string) {
  const hasProse = columns.some(({ kind }) => kind === 'prose');
  const cells = columns.map((column) => ({
    show: column.cell ?? column.value,
    attributes: { class: classOf(column, order), 'data-label': hasProse ? labelOf(column) : undefined },
  }));
  return rows.map((row) => (
    <tr>
      {cells.map(({ attributes, show }) => (
        <td {...attributes}>{show(row) ?? <Unknown />}</td>
      ))}
    </tr>
  ));
}

const pager = ({ pageUrl, size }: Controls, first: number, count: number) => (
  <div class="pager">
    <span class="soft">
      {formatCount(first + 1)} to {formatCount(Math.min(count, first + size))} of {formatCount(count)}
    </span>
    {first > 0 && (
      <Link class="button" to={pageUrl(first - size)}>
        Previous
      </Link>
    )}
    {first + size < count && (
      <Link class="button" to={pageUrl(first + size)}>
        Next
      </Link>
    )}
  </div>
);
