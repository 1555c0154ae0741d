import type { SizedPanel } from './panels.ts';
import { orNoRow } from './query.ts';
import { type Column, table } from './table.ts';

interface Options {
  readonly title: string;
  readonly description: string;
  /** Returns one series per faulty thing. */
  readonly faulty: string;
  /** Has a result while the state of the things is known. */
  readonly known: string;
  /** Labels of the things. The first column shows "none" if no thing is faulty. */
  readonly columns: readonly [Column, ...Column[]];
  readonly width: number;
}

/** A table that names the things with one kind of fault. */
export function faultyThings({ faulty, known, ...options }: Options): SizedPanel {
  const labels = options.columns.map(({ field }) => field).filter((field) => field !== 'Value');
  const queries = [orNoRow(`max by (${labels.join(', ')}) (${faulty})`, known, options.columns[0].field)];
  return table({ ...options, queries, height: 6 });
}
