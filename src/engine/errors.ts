import { messageWithReason } from '../foreign-errors.ts';
import { MAX_TEXT_LENGTH, plainText } from './plain-text.ts';

/** Error codes in the log, in the label `code` of `rackwatch_collector_errors_total` and on the status page. */
export const errorCodes = {
  auth: 'Authentication failed: the credential is wrong, unknown or expired.',
  forbidden: 'The credential lacks a required permission.',
  connect: 'Connection failed: refused, unreachable, reset or not resolved.',
  tls: 'The TLS handshake failed, or the certificate does not match the pinned one.',
  timeout: 'No complete response within the timeout.',
  protocol: 'Invalid response: incomplete, damaged, or from another kind of server.',
  unsupported: 'The server is too old or too new, or lacks a required feature.',
  too_large: 'The response is larger than the limit.',
  not_found: 'The requested object does not exist.',
  unavailable: 'The server answers but is temporarily unable to serve the request: busy, locked or without a quorum.',
  closed: 'rackwatch closed the connection because it is shutting down or was reconfigured.',
  internal: 'A bug in rackwatch. Please report it.',
} as const;

export type ErrorCode = keyof typeof errorCodes;

/**
 * An error with one of the `errorCodes`. The message must not contain a secret. It may quote a server, so it is
 * shortened and control characters are removed. `cause` keeps the original error.
 */
export class SourceError extends Error {
  override readonly name = 'SourceError';
  readonly code: ErrorCode;

  constructor(code: ErrorCode, message: string, options?: { cause?: unknown }) {
    super(plainText(message), options);
    this.code = code;
  }
}

/** The system has answered that the item does not work. So its last values are wrong, and are not kept. */
export class OutOfServiceError extends SourceError {
  constructor(cause: unknown) {
    super(codeOf(cause), describeError(cause));
  }
}

/** The system withholds the data from this kind of identity by design. That limits the monitoring, but is not a fault. */
export class ExpectedRefusal extends SourceError {
  constructor(cause: unknown) {
    super('forbidden', describeError(cause));
  }
}

/** Maps the `name` or `code` of errors from Node, OpenSSL, zlib and undici to the error codes of rackwatch. */
const codesByName: readonly (readonly [ErrorCode, RegExp])[] = [
  ['timeout', /^(TimeoutError|ETIMEDOUT|UND_ERR_(CONNECT|HEADERS|BODY)_TIMEOUT)$/],
  ['closed', /^(AbortError|UND_ERR_(CLOSED|DESTROYED))$/],
  ['connect', /^E(CONN(REFUSED|RESET|ABORTED)|NOTFOUND|PIPE|NOENT|ACCES|PERM|ADDRNOTAVAIL|(HOST|NET)(UNREACH|DOWN))$/],
  ['connect', /^(EAI_|UND_ERR_SOCKET$)/],
  ['tls', /^(ERR_SSL|ERR_TLS|UNABLE_TO_|EPROTO)|CERT|CRL|HOSTNAME_MISMATCH/],
  ['tls', /^(INVALID_CA|INVALID_PURPOSE|PATH_LENGTH_EXCEEDED)$/],
  ['too_large', /^UND_ERR_RES_EXCEEDED_MAX_SIZE$/],
  ['protocol', /^(HTTPParserError|HPE_|UND_ERR_RES|UND_ERR_HEADERS_OVERFLOW|Z_(DATA|BUF)_ERROR)/],
];

/** Returns the code of the first known error in the chain of causes, or `internal` if none is known. */
export function codeOf(error: unknown): ErrorCode {
  for (let e = error, depth = 0; e instanceof Error && depth < 8; e = e.cause, depth++) {
    if (e instanceof SourceError) return e.code;
    const names = [e.name, 'code' in e ? String(e.code) : ''];
    const entry = codesByName.find(([, pattern]) => names.some((name) => pattern.test(name)));
    if (entry) return entry[0];
  }
  return 'internal';
}

/** Joins the messages of an error and its causes in one line of limited length without control characters. */
export function describeError(error: unknown, maxLength = MAX_TEXT_LENGTH): string {
  const messages: string[] = [];
  for (let e: unknown = error, depth = 0; e !== undefined && e !== null && depth < 4; depth++) {
    const message = plainText(messageOf(e), maxLength);
    if (!messages.some((earlier) => earlier.includes(message))) messages.push(message);
    e = e instanceof Error ? e.cause : undefined;
  }
  return plainText(messages.join(': '), maxLength);
}

/** Never throws, even if the `toString` method of the thrown value does. */
function messageOf(thrown: unknown): string {
  try {
    return thrown instanceof Error ? messageWithReason(thrown) : String(thrown);
  } catch {
    return 'unknown error';
  }
}

const MISMATCH = 'is not the pinned one';

const OF_CLUSTER = 'the certificate of the API';

export const describePinMismatch = (seen: string | undefined, pin: string | undefined, isOfCluster: boolean): string =>
  `${isOfCluster ? OF_CLUSTER : "the server's certificate"} (SHA-256 ${seen}) ${MISMATCH} (${pin})`;

/** Uses the message, because the error code is the same for all TLS errors. */
export const isPinMismatch = (message: string): boolean => message.includes(MISMATCH);

/** Whether it is the pin of LXD or Incus, through which other sources read too. */
export const isClusterPinMismatch = (message: string): boolean => message.includes(`${OF_CLUSTER} (SHA-256`);

export const describeOtherServer = (actual: string, expected: string): string =>
  `the server is "${actual}", not "${expected}"`;

/** The type of the server in a message of `describeOtherServer`. */
export const reportedServerIn = (message: string): string | undefined =>
  /the server is "(\w+)", not "/.exec(message)?.[1];
