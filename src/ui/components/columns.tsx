import { formatValue } from '../../usage/format.ts';
import { type Measure, units } from '../../usage/measures.ts';
import { type Look, rankOfLook } from '../../verdict/incidents/states/looks.ts';
import { type Page, useVisit } from '../context.ts';
import { tableValues } from '../past/range-values.ts';
import { keepRange, urlOf } from '../urls.ts';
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

const RowName = ({ name, note, url }: Named) => (
  <Name to={keepRange(useVisit(), url)} note={note}>
    {name}
  </Name>
);

export const nameColumn = <Row,>(of: (row: Row) => Named, title = 'Name'): Column<Row> => ({
  title,
  value: (row) => of(row).name,
  cell: (row) => <RowName {...of(row)} />,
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

type Options = Pick<Column<never>, 'isExtra' | 'help' | 'subtitle'>;

/** The value for the chosen range, or the sum of two, such as both directions of a link. */
export function usageColumn<Row extends Measured>(
  page: Page,
  title: string,
  [measure, second]: readonly [Measure, Measure?],
  options: Options = {},
): Column<Row> {
  const values = tableValues(page, measure);
  const others = second && tableValues(page, second);
  const value = ({ id }: Row) => {
    const [first, other] = [values.value(id), others ? others.value(id) : 0];
    return first === undefined || other === undefined ? undefined : first + other;
  };
  const cell = (row: Row) => showValue(units[measure], value(row), row.reason);
  return { title, subtitle: values.subtitle, kind: 'number', value, cell, ...options };
}

/** A sparkline and the value for the chosen range. @param gapOf what the value of a row lacks */
export function graphColumn<Row extends Measured>(
  page: Page,
  title: string,
  measure: Measure,
  options: Options = {},
  gapOf?: (row: Row) => string | undefined,
): Column<Row> {
  const column = usageColumn<Row>(page, title, [measure], options);
  const { trace, value } = tableValues(page, measure);
  let top: number | undefined;
  const draw = ({ id }: Row) => {
    // The rows share a scale, so that an idle one looks idle.
    top ??= [...page.usage.ids(measure)].reduce((highest, other) => Math.max(highest, value(other) ?? 0), 0);
    return sparkline([halved(trace(id))], top);
  };
  const cell = (row: Row) => (
    <>
      {draw(row)}
      <span class="value" title={gapOf?.(row)}>
        {gapOf?.(row) && value(row.id) !== undefined && '≥ '}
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
