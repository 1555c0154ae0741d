import { isIPv4 } from 'node:net';

/* How to send an HTTP request with the programs that an instance may have, and what their results mean. */

/** The resolver of glibc tries its second server after five seconds. The daemon's shutdown waits for the request. */
export const LIMIT_SECONDS = 6;

/**
 * `answer`: a server has answered, with any status. `refusal`: it has refused the TLS handshake, which only takes a small
 * packet. `unsuitable`: this program doesn't take the options.
 */
export type Outcome = 'answer' | 'refusal' | 'resolve' | 'connect' | 'unsuitable' | 'unclear';

export interface GuestProgram {
  readonly name: string;
  command(url: string): readonly string[];
  /** The same request over IPv4. Absent if the program has no such option. */
  ipv4Command?(url: string): readonly string[];
  /** For an exit code other than 0. The output comes from the guest, so only fixed words are looked up in it. */
  interpret(code: number, stderr: string): Outcome;
}

/** https://curl.se/libcurl/c/libcurl-errors.html */
const curlOutcomes: Readonly<Record<number, Outcome>> = {
  5: 'resolve',
  6: 'resolve',
  7: 'connect',
  28: 'connect',
  35: 'refusal',
  // An empty or odd reply, and a reset, have come from the server too.
  1: 'answer',
  8: 'answer',
  52: 'answer',
  56: 'answer',
};

// -q comes first, so that curl reads no configuration file.
const curlCommand = ['curl', '-q', '-g', '-k', '-sS', '-I', '-m', String(LIMIT_SECONDS), '-o', '/dev/null'];

const curl: GuestProgram = {
  name: 'curl',
  command: (url) => [...curlCommand, url],
  ipv4Command: (url) => [...curlCommand, '-4', url],
  interpret: (code, stderr) => (stderr.includes('Resolving timed out') ? 'resolve' : (curlOutcomes[code] ?? 'unclear')),
};

/** The exit codes of `timeout` from GNU and from BusyBox. */
const timeoutCodes = [124, 143];

function interpretWget(code: number, stderr: string): Outcome {
  if (stderr.includes('unrecognized option')) return 'unsuitable';
  // 8 is GNU's code for an error status, and for a redirect that it doesn't follow.
  if (code === 8 || /HTTP\/\d/.test(stderr)) return 'answer';
  if (/TLS error from peer|Unable to establish SSL connection/.test(stderr)) return 'refusal';
  // Both programs only print this once they have an address.
  if (stderr.includes('Connecting to')) return 'connect';
  return timeoutCodes.includes(code) || /unable to resolve|bad address/.test(stderr) ? 'resolve' : 'unclear';
}

/** wget's own -T doesn't limit a whole request, and crashes the BusyBox of Debian 12. */
const timeout = ['timeout', String(LIMIT_SECONDS)];

const wgetOptions = ['--no-check-certificate', '--spider', '-S'];
const gnuCommand = [...timeout, 'wget', '--no-config', '--no-hsts', '-t', '1', '--max-redirect', '0', ...wgetOptions];

const gnuWget: GuestProgram = {
  name: 'wget',
  command: (url) => [...gnuCommand, url],
  ipv4Command: (url) => [...gnuCommand, '-4', url],
  interpret: interpretWget,
};

/**
 * BusyBox's `timeout` only ends wget, whose TLS helper would wait forever in a handshake that hangs. So both get their
 * own process group, which the server doesn't give them.
 */
const thenEndHelpers = [
  'sh',
  '-c',
  '$(command -v setsid) "$@" & wait $!; code=$?; kill -TERM -$! 2>/dev/null; exit $code',
  'sh',
];

const busyBoxCommand = [...thenEndHelpers, ...timeout, 'wget', ...wgetOptions];

const busyBoxWget: GuestProgram = {
  name: 'wget',
  command: (url) => [...busyBoxCommand, url],
  interpret: interpretWget,
};

/** In the order in which they are tried. None of these commands writes a file. */
export const guestPrograms: readonly GuestProgram[] = [curl, gnuWget, busyBoxWget];

/** BusyBox's wget has no option for IPv4, so it gets an address. */
export const ipv4ByAddress = {
  lookup: (url: string): readonly string[] => [...timeout, 'nslookup', '-type=a', new URL(url).hostname],

  /** The first `Address` of the output is that of the name server, which has no `Name` before it. */
  parseLookup(stdout: string): string | undefined {
    const [, address = ''] = /^Name:.{1,300}\nAddress: ([\d.]+)$/m.exec(stdout) ?? [];
    return isIPv4(address) ? address : undefined;
  },

  /** Uses plain HTTP, because the TLS handshake would lack the name of the site. */
  command(url: string, address: string): readonly string[] {
    const { hostname, port, protocol } = new URL(url);
    const target = `http://${address}:${(protocol === 'http:' && port) || 80}/`;
    return [...busyBoxCommand, '--header', `Host: ${hostname}`, target];
  },
};
