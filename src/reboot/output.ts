import { fstatSync } from 'node:fs';
import { plainText } from '../engine/plain-text.ts';

export interface Output {
  info(text: string): void;
  warn(text: string): void;
  error(text: string): void;
}

const MAX_LINE_LENGTH = 4000;

/** A line starts with the time. The journal has its own times, and reads a priority from the line instead. */
export function createOutput(): Output {
  const printer = (stream: typeof process.stdout | typeof process.stderr, priority: number, label = '') => {
    const { dev, ino } = fstatSync(stream.fd);
    const isJournal = process.env['JOURNAL_STREAM'] === `${dev}:${ino}`;
    return (text: string) => {
      const prefix = isJournal ? `<${priority}>` : `${new Date().toTimeString().slice(0, 8)} `;
      stream.write(`${prefix}${label}${plainText(text, MAX_LINE_LENGTH)}\n`);
    };
  };
  return {
    info: printer(process.stdout, 6),
    warn: printer(process.stdout, 4),
    error: printer(process.stderr, 3, 'error: '),
  };
}
