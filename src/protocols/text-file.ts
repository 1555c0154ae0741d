import { MIB, readLimited } from '../engine/limited-file.ts';

/** Content of a file, or an error message (`fault`) to print after the file name, such as `is not a text file`. */
export type FileText =
  { readonly text: string; readonly fault?: never } | { readonly text?: never; readonly fault: string };

/** A configuration with 10,000 BMCs has less than 1 MiB, and a bundle of all public authorities a quarter of that. */
export const MAX_TEXT_BYTES = 4 * MIB;

const utf8 = new TextDecoder('utf-8', { fatal: true });
const notUtf8 = { fault: 'is not a text file, or is not saved as UTF-8' };

/** Decodes UTF-8, removes the byte order mark and converts line endings. */
export function decodeText(bytes: Buffer): FileText {
  // Zeros are valid UTF-8, but only binary files and UTF-16 have them.
  if (bytes.includes(0)) return notUtf8;
  try {
    return { text: utf8.decode(bytes).replaceAll(/\r\n?/g, '\n') };
  } catch {
    return notUtf8;
  }
}

/** Reads a certificate, key, password or configuration. @throws an error that names the file */
export function readText(file: string): string {
  const { fault, text } = decodeText(readLimited(file, MAX_TEXT_BYTES));
  if (fault !== undefined) throw new Error(`${file} ${fault}`);
  return text;
}

/**
 * Reads a file of the operating system, such as /etc/passwd or a CA bundle, which can have names and comments in any
 * encoding. Empty if the file cannot be read.
 */
export function readSystemFile(file: string): string {
  try {
    return readLimited(file, MAX_TEXT_BYTES).toString('utf8');
  } catch {
    return '';
  }
}
