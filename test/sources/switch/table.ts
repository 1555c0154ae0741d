import { readFileSync } from 'node:fs';
import { encode, encodeNumber, encodeText, tags } from '../../../src/demo/switch/ber.ts';
import { leaf } from '../../protocols/snmp/agent.ts';

type Value = number | string | Buffer | { readonly encoded: Buffer };
type Table = Readonly<Record<string, Readonly<Record<number, Value>>>>;

const encodeValue = (value: Value): Buffer =>
  typeof value === 'number'
    ? encodeNumber(tags.integer, value)
    : typeof value === 'string'
      ? encodeText(value)
      : 'encoded' in value
        ? value.encoded
        : encode(tags.octets, value);

/** Rows by index, with their values by column. */
export const table = (entry: string, rows: Table) =>
  Object.entries(rows).flatMap(([index, row]) =>
    Object.entries(row).map(([column, value]) => leaf(`${entry}.${column}.${index}`, encodeValue(value))),
  );

const manual = readFileSync(new URL('../../../docs/systems/switch.md', import.meta.url), 'utf8');

/** Cells of the table below a heading of the manual, without its header. */
export function manualTable(heading: string): readonly (readonly string[])[] {
  const [, section = ''] = manual.split(`\n## ${heading}\n`);
  const rows = (section.split('\n## ')[0] ?? '').split('\n').filter((line) => line.startsWith('|'));
  return rows.slice(2).map((row) =>
    row
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}
