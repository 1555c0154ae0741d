/* How to send an HTTP request with the programs that an instance may have, and what their results mean. */

/** The resolver of glibc tries its second server after five seconds. The daemon's shutdown waits for the request. */
export const LIMIT_SECONDS = 6;

/** `answer`: a server has answered, with any status or TLS error. `unsuitable`: this program doesn't take the options. */
export type Outcome = 'answer' | 'resolve' | 'connect' | 'unsuitable' | 'unclear';

export interface GuestProgram {
  readonly name: string;
  command(url: string): readonly string[];
  /** For an exit code other than 0. The output comes from the guest, so only fixed words are looked up in it. */
  interpret(code: number, stderr: string): Outcome;
}

/** https://curl.se/libcurl/c/libcurl-errors.html */
const curlOutcomes: Readonly<Record<number, Outcome>> = {
  5: 'resolve',
  6: 'resolve',
  7: 'connect',
  28: 'connect',
  // A failed TLS handshake, an empty or odd reply, and a reset have all come from the server.
  1: 'answer',
  8: 'answer',
  35: 'answer',
  52: 'answer',
  56: 'answer',
};

const curl: GuestProgram = {
  name: 'curl',
  // -q comes first, so that curl reads no configuration file.
  command: (url) => ['curl', '-q', '-g', '-k', '-sS', '-I', '-m', String(LIMIT_SECONDS), '-o', '/dev/null', url],
  interpret: (code, stderr) => (stderr.includes('Resolving timed out') ? 'resolve' : (curlOutcomes[code] ?? 'unclear')),
};

/** The exit codes of `timeout` from GNU and from BusyBox. */
const timeoutCodes = [124, 143];

function interpretWget(code: number, stderr: string): Outcome {
  if (stderr.includes('unrecognized option')) return 'unsuitable';
  // 8 is GNU's code for an error status, and for a redirect that it doesn't follow.
  if (code === 8 || /HTTP\/\d|TLS error from peer|Unable to establish SSL connection/.test(stderr)) return 'answer';
  // Both programs only print this once they have an address.
  if (stderr.includes('Connecting to')) return 'connect';
  return timeoutCodes.includes(code) || /unable to resolve|bad address/.test(stderr) ? 'resolve' : 'unclear';
}

/** wget's own -T doesn't limit a whole request, and crashes the BusyBox of Debian 12. */
const wget = (...options: readonly string[]): GuestProgram => ({
  name: 'wget',
  command: (url) => [
    'timeout',
    String(LIMIT_SECONDS),
    'wget',
    ...options,
    '--no-check-certificate',
    '--spider',
    '-S',
    url,
  ],
  interpret: interpretWget,
});

/** In the order in which they are tried: curl, GNU wget, and that of BusyBox. None of these commands writes a file. */
export const guestPrograms: readonly GuestProgram[] = [
  curl,
  wget('--no-config', '--no-hsts', '-t', '1', '--max-redirect', '0'),
  wget(),
];
