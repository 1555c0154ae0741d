import { crc32 } from 'node:zlib';
import { parseStoredJson } from './stored-json.ts';

export const checksumOf = (text: string | Buffer): string => crc32(text).toString(16).padStart(8, '0');

function toLine(record: object): string {
  const json = JSON.stringify(record);
  return `["${checksumOf(json)}",${json}]\n`;
}

export const toLines = (records: readonly object[]): string => records.map(toLine).join('');

/** Undefined for a line that is cut or changed. */
function parseLine(line: Buffer): unknown {
  // A power failure can leave zeros before a line, and an editor a byte order mark.
  const start = line.indexOf(0x5b);
  const json = line.subarray(start + '["01234567",'.length, line.lastIndexOf(0x5d));
  const isIntact = json.length > 0 && line.toString('latin1', start + 2, start + 10) === checksumOf(json);
  if (!isIntact) return undefined;
  try {
    return parseStoredJson(json.toString());
  } catch {
    return undefined;
  }
}

/** The intact records. Their checksums prove that `toLines` has written them. */
export function parseLines<T>(bytes: Buffer, onDamage: () => void): T[] {
  const records: T[] = [];
  for (let start = 0, end = 0; start < bytes.length; start = end) {
    end = bytes.indexOf(0x0a, start) + 1 || bytes.length;
    if (end - start <= '\r\n'.length) continue;
    const record = parseLine(bytes.subarray(start, end));
    if (record) records.push(record as T);
    else onDamage();
  }
  return records;
}
