import { MIB, readLimited } from '../engine/limited-file.ts';

/** Content of a file, or an error message (`fault`) to print after the file name, such as `is not a text file`. */
export type FileText =
  { readonly text: string; readonly fault?: never } | { readonly text?: never; readonly fault: string };

/** A configuration with 10,000 BMCs has less than 1 MiB, and a bundle of all public authorities a quarter of that. */
export const MAX_TEXT_BYTES = 4 * MIB;

const utf16Fault = 'is saved as UTF-16 (“Unicode” in Windows): save it as UTF-8';

/** Decodes UTF-8, removes the byte order mark and converts line endings. */
export function decodeText(bytes: Buffer): FileText {
  const [first, second] = bytes;
  const hasUtf16Bom = (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
  // In UTF-16, one byte of each Latin letter is 0.
  if (hasUtf16Bom || (bytes.length > 1 && (first === 0) !== (second === 0))) return { fault: utf16Fault };
  if (bytes.includes(0)) return { fault: 'is not a text file' };
  const text = bytes.toString('utf8').replace(/^\ufeff/, '');
  return { text: text.replaceAll(/\r\n?/g, '\n') };
}

/** Reads a certificate, key, password or configuration. @throws an error that names the file */
export function readText(file: string): string {
  const { fault, text } = decodeText(readLimited(file, MAX_TEXT_BYTES));
  if (fault !== undefined) throw new Error(`${file} ${fault}`);
  return text;
}
