import { SourceError } from '../../engine/errors.ts';

/**
 * Go (LXD, Prometheus), nginx, Apache and cheroot (Ceph managers) answer plain HTTP on a TLS port with status 400 and
 * one of these messages.
 */
const tlsRequiredPattern =
  /HTTP request to an HTTPS server|plain HTTP request was sent to HTTPS port|plain HTTP to an SSL-enabled|only speaks HTTPS/i;

/** Whether undici failed to parse the response because it is a TLS alert (RFC 8446 section 5.1). */
const isTlsAlert = (error: unknown): boolean =>
  error instanceof Error && 'data' in error && String(error.data).startsWith('\u0015\u0003');

/** Some TLS servers, such as Node and most BMCs, close the connection without a response if they receive plain HTTP. */
const isConnectionClosed = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && /^(UND_ERR_SOCKET|ECONNRESET)$/.test(String(error.code));

/** @throws SourceError `tls` if the response shows that the port requires TLS */
export function throwIfTlsRequired(
  endpoint: string,
  { body, status }: { readonly body: Buffer; readonly status: number },
): void {
  if (status === 400 && endpoint.startsWith('http:') && tlsRequiredPattern.test(body.toString('latin1', 0, 2000)))
    throw tlsRequiredError(endpoint);
}

/** Returns an error if a failed request to an `http:` endpoint suggests that the server requires TLS. */
export function detectTlsRequired(endpoint: string, error: unknown): SourceError | undefined {
  if (!endpoint.startsWith('http:')) return undefined;
  if (isTlsAlert(error)) return tlsRequiredError(endpoint);
  if (!isConnectionClosed(error)) return undefined;
  return new SourceError('connect', 'the server closed the connection: if it uses TLS, write https://', {
    cause: error,
  });
}

const tlsRequiredError = (endpoint: string): SourceError =>
  new SourceError('tls', `${endpoint} requires TLS: write https://`);
