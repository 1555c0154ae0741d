import { SourceError } from '../../engine/errors.ts';

/**
 * Go (LXD, Prometheus), nginx, Apache and cheroot (Ceph managers) answer plain HTTP on a TLS port with status 400 and
 * one of these messages.
 */
const tlsHints =
  /HTTP request to an HTTPS server|plain HTTP request was sent to HTTPS port|plain HTTP to an SSL-enabled|only speaks HTTPS/i;

/** A TLS alert (RFC 8446 section 5.1), which undici cannot parse as HTTP. */
const isTlsAlert = (error: unknown): boolean =>
  error instanceof Error && 'data' in error && String(error.data).startsWith('\u0015\u0003');

/** Other servers, such as those of Node and most BMCs, close the connection without a message. */
const isConnectionClosed = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && /^(UND_ERR_SOCKET|ECONNRESET)$/.test(String(error.code));

/** @throws SourceError `tls` if the response shows that the port requires TLS */
export function checkScheme(
  endpoint: string,
  { body, status }: { readonly body: Buffer; readonly status: number },
): void {
  if (status === 400 && endpoint.startsWith('http:') && tlsHints.test(body.toString('latin1', 0, 2000)))
    throw requiresTls(endpoint);
}

/** Returns an error if a failed request to an `http:` endpoint suggests that the server requires TLS. */
export function explainPlainHttp(endpoint: string, error: unknown): SourceError | undefined {
  if (!endpoint.startsWith('http:')) return undefined;
  if (isTlsAlert(error)) return requiresTls(endpoint);
  if (!isConnectionClosed(error)) return undefined;
  return new SourceError('connect', 'the server closed the connection: if it uses TLS, write https://', {
    cause: error,
  });
}

const requiresTls = (endpoint: string): SourceError =>
  new SourceError('tls', `${endpoint} requires TLS: write https://`);
