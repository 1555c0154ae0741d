import { styleText } from 'node:util';
import { printable } from './printable.ts';

interface ColouredLine {
  readonly colour: 'green' | 'red' | 'bold';
  readonly text: string;
}
export type Line = string | ColouredLine;

export const red = (text: string): ColouredLine => ({ colour: 'red', text });

/** Colour is used on terminals unless NO_COLOR is set and not empty (https://no-color.org). */
export const shouldUseColour = (
  { isTTY }: { readonly isTTY?: boolean },
  env: Readonly<Record<string, string | undefined>>,
) => isTTY === true && !env['NO_COLOR'];

export function renderSections(sections: readonly (readonly Line[])[], hasColour: boolean): string {
  const render = (line: Line): string => {
    const text = printable(typeof line === 'string' ? line : line.text);
    return hasColour && typeof line !== 'string' ? styleText(line.colour, text, { validateStream: false }) : text;
  };
  const texts = sections.filter((lines) => lines.length > 0).map((lines) => lines.map(render).join('\n'));
  return `${texts.join('\n\n')}\n`;
}

/** A section without lines is omitted, unless `sentenceIfEmpty` is given. */
export function section(title: string, lines: readonly Line[], sentenceIfEmpty?: string): readonly Line[] {
  if (lines.length > 0) return [{ colour: 'bold', text: title }, ...lines];
  return sentenceIfEmpty === undefined ? [] : [{ colour: 'bold', text: title }, `  ${sentenceIfEmpty}`];
}

/** Pads each cell to the width of its column, without trailing spaces. */
export function alignColumns(rows: readonly (readonly string[])[]): string[] {
  const widthOf = (column: number) => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const widths = (rows[0] ?? []).map((_, column) => widthOf(column));
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}

const MAX_LINE_LENGTH = 100;

export function wrapNames(names: readonly string[], indent: string): string[] {
  const lines: string[] = [];
  for (const name of names) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + name.length + 2 <= MAX_LINE_LENGTH)
      lines[lines.length - 1] = `${last}, ${name}`;
    else lines.push(name);
  }
  return lines.map((line) => `${indent}${line}`);
}
