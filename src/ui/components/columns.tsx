import { formatValue } from '../../usage/format.ts';
import { type Measure, units } from '../../usage/measures.ts';
import { type Look, rankOfLook } from '../../verdict/states/looks.ts';
import type { Page } from '../context.ts';
import { urlOf } from '../urls.ts';
import { Bar, Link, Name, State, showValue } from './basics.tsx';
import { halved, sparkline } from './sparkline.tsx';
import type { Column } from './table.tsx';

// Kinds of columns that several tables have.

export interface Status {
  readonly look: Look;
  readonly word: string;
}

export interface Named {
  readonly name: string;
  readonly note?: string | undefined;
  readonly url: string;
}

export const nameColumn = <Row,>(of: (row: Row) => Named, title = 'Name'): Column<Row> => ({
  title,
  value: (row) => of(row).name,
  cell(row) {
    const { name, note, url } = of(row);
    return (
      <Name to={url} note={note}>
        {name}
      </Name>
    );
  },
});

export const stateColumn = <Row,>(of: (row: Row) => Status | undefined, title = 'State'): Column<Row> => ({
  title,
  value(row) {
    const status = of(row);
    return status && rankOfLook(status.look);
  },
  cell(row) {
    const status = of(row);
    return status && <State look={status.look}>{status.word}</State>;
  },
});

export const serverColumn = <Row,>(of: (row: Row) => string | undefined, title = 'Server'): Column<Row> => ({
  title,
  isExtra: true,
  namesServer: true,
  value: (row) => of(row) || undefined,
  cell(row) {
    const member = of(row);
    return member ? <Link to={urlOf('servers', member)}>{member}</Link> : undefined;
  },
});

/** Things with values in `Usage`. */
interface Measured {
  readonly id: string;
  /** Why it has no values, if that is known. */
  readonly reason?: string | undefined;
}

type Options = Pick<Column<never>, 'isExtra' | 'help'>;

/** The current value, or the sum of two, such as both directions of a link. */
export function usageColumn<Row extends Measured>(
  { usage }: Page,
  title: string,
  [measure, second]: readonly [Measure, Measure?],
  options: Options = {},
): Column<Row> {
  const value = ({ id }: Row) => {
    const [first, other] = [usage.now(measure, id), second ? usage.now(second, id) : 0];
    return first === undefined || other === undefined ? undefined : first + other;
  };
  return { title, kind: 'number', value, cell: (row) => showValue(units[measure], value(row), row.reason), ...options };
}

/** The last hour, and the current value. @param gapOf what the value of a row lacks */
export function graphColumn<Row extends Measured>(
  page: Page,
  title: string,
  measure: Measure,
  options: Options = {},
  gapOf?: (row: Row) => string | undefined,
): Column<Row> {
  const column = usageColumn<Row>(page, title, [measure], options);
  const { atMs, records, usage } = page;
  // The rows share a scale, so that an idle one looks idle.
  const [busiest = ''] = usage.top(measure, 1);
  const top = usage.now(measure, busiest);
  const cell = (row: Row) => (
    <>
      {sparkline([halved(records.trace(measure, row.id, 'hour', atMs))], top)}
      <span class="value" title={gapOf?.(row)}>
        {gapOf?.(row) && usage.now(measure, row.id) !== undefined && '≥ '}
        {column.cell?.(row)}
      </span>
    </>
  );
  return { ...column, kind: 'graph', cell };
}

interface Share {
  readonly used: number | undefined;
  readonly size: number | undefined;
  readonly look?: Look | undefined;
  readonly isUpperBound?: boolean | undefined;
}

/** Bytes with a bar for their share of a size. It is sorted by that share, or with `showsBytes` by the bytes. */
export function shareColumn<Row extends Pick<Measured, 'reason'>>(
  title: string,
  of: (row: Row) => Share,
  { showsBytes, ...options }: Options & { readonly showsBytes?: boolean } = {},
): Column<Row> {
  const value = (row: Row) => {
    const { size, used } = of(row);
    return showsBytes ? used : used === undefined || !size ? undefined : used / size;
  };
  const cell = (row: Row) => {
    const { isUpperBound, look, size, used } = of(row);
    const shown = value(row);
    const label =
      used === undefined || !size ? undefined : `${formatValue('bytes', used)} of ${formatValue('bytes', size)}`;
    return (
      <span title={label}>
        {label && !isUpperBound ? (
          <Bar ratio={(used ?? 0) / (size ?? 1)} label={label} {...(look && { look })} />
        ) : (
          <span class="no-bar" />
        )}
        <span class="value">
          {isUpperBound && used !== undefined && '≤ '}
          {showsBytes || shown === undefined ? showValue('bytes', used, row.reason) : formatValue('ratio', shown)}
        </span>
      </span>
    );
  };
  return { title, kind: 'graph', value, cell, ...options };
}

/** `4 of 4`, or `4` if that is enough. */
export const countColumn = <Row,>(
  title: string,
  of: (row: Row) => readonly [count: number, total: number] | undefined,
  options: Options = { isExtra: true },
): Column<Row> => ({
  title,
  kind: 'number',
  value: (row) => of(row)?.[0],
  cell: (row) => of(row)?.join(' of '),
  ...options,
});
