import type { CommonOptions, PanelDefinition } from './definition.ts';
import { orNoRow } from './query.ts';
import { type Column, table } from './table.ts';

interface Options extends CommonOptions {
  /** Returns one series per faulty thing. */
  readonly faulty: string;
  /** Has a result while the state of the things is known. */
  readonly known: string;
  /** Labels of the things. The first column without a link shows "none" if no thing is faulty. */
  readonly columns: readonly [Column, ...Column[]];
}

/** A table that names the things with one kind of fault. */
export function faultyThings({ faulty, known, ...options }: Options): PanelDefinition {
  const labels = options.columns.map(({ field }) => field).filter((field) => field !== 'Value');
  const { field: placeholder } = options.columns.find(({ link }) => !link) ?? options.columns[0];
  const queries = [orNoRow(`max by (${labels.join(', ')}) (${faulty})`, known, placeholder)];
  return table({ ...options, queries });
}
