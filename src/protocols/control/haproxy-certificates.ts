import type { ServedCertificate } from '../tls/certificate-facts.ts';

/** Lists the files, or describes one. https://docs.haproxy.org/2.6/management.html#9.3-show%20ssl%20cert */
export const SHOW_CERTIFICATES = 'show ssl cert';
export const MAX_CERTIFICATES = 1000;
/** HAProxy 3.2 rejects a line of commands that exceeds `tune.bufsize`, which is 16 kB by default. */
export const MAX_COMMANDS_BYTES = 4000;

export interface LoadedCertificate extends ServedCertificate {
  /** Its name in HAProxy: a path, or `@STORE/ALIAS` in a `crt-store`. */
  readonly file: string;
}

/**
 * Decodes the list of files, without the one of an open transaction. Undefined if HAProxy has refused the command:
 * below `level operator`, it answers "Can't allocate memory!".
 */
export function readCertificateFiles(text: string): readonly string[] | undefined {
  const [list = ''] = text.replaceAll(/^# transaction\n.*\n/gm, '').split('\n\n', 1);
  const [header, ...files] = list.split('\n').filter(Boolean);
  return header === '# filename' ? files : undefined;
}

/** Lines of commands that describe the files. The Perl script in haproxy-channel.ts builds the same lines. */
export function commandsForFiles(files: readonly string[]): readonly string[] {
  const lines: string[] = [];
  // No escape exists for line breaks.
  for (const file of files.slice(0, MAX_CERTIFICATES).filter((name) => !name.includes('\r'))) {
    // A leading asterisk selects the transaction. HAProxy 3.2 takes it literally after a backslash.
    const command = `${SHOW_CERTIFICATES} ${file.replace(/^\*/, '\\*').replaceAll(/[\\; \t<]/g, '\\$&')}`;
    const fits = lines.length > 0 && Buffer.byteLength(lines.at(-1) + command) < MAX_COMMANDS_BYTES;
    lines.push(fits ? `${lines.pop()};${command}` : command);
  }
  return lines;
}

/** Decodes the descriptions, by file. Omits incomplete ones: HAProxy cuts them at the size of its buffer. */
export function readCertificates(text: string): ReadonlyMap<string, LoadedCertificate | 'unused'> {
  const certificates = new Map<string, LoadedCertificate | 'unused'>();
  for (const description of text.split('\nFilename: ').slice(1)) {
    const [file = ''] = description.split('\n', 1);
    const certificate = /\nStatus: (Unused|Empty)\n/.test(description) ? 'unused' : decode(file, description);
    if (certificate) certificates.set(file, certificate);
  }
  return certificates;
}

function decode(file: string, description: string): LoadedCertificate | undefined {
  const read = (pattern: RegExp) => pattern.exec(description)?.[1] ?? '';
  const validFrom = Date.parse(read(/\nnotBefore: (.* GMT)\n/)) / 1000;
  const expiresAt = Date.parse(read(/\nnotAfter: (.* GMT)\n/)) / 1000;
  const fingerprint = read(/\nSHA1 FingerPrint: ([0-9A-F]{40})\n/).toLowerCase();
  if (fingerprint === '' || Number.isNaN(validFrom + expiresAt)) return undefined;
  // HAProxy omits alternative names that are IP addresses.
  const subject =
    read(/\nSubject: .*?\/CN=(.*?)(?:\/[\w.]+=|\n)/) || read(/\nSubject Alternative Name: .*?DNS:([^,\n]+)/) || file;
  return { file, subject, fingerprint, validFrom, expiresAt };
}
