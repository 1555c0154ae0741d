import type { TLSSocket } from 'node:tls';
import { buildConnector } from 'undici';
import { describePinMismatch, SourceError } from '../../engine/errors.ts';
import type { Connections } from './connection-group.ts';
import { normalizeFingerprint } from './fingerprint.ts';
import { readCertificate, type ServerCertificate } from './server-certificate.ts';
import { type TrustOptions, trustFor } from './trust.ts';

/** Authentication of client and server. */
export interface TlsOptions extends TrustOptions {
  /** Name for SNI and for the verification, instead of the host of the endpoint. */
  readonly serverName?: string | undefined;
  /** Only a cluster of LXD or Incus has one. */
  readonly group?: Connections | undefined;
  /** Called for each new connection. */
  readonly onCertificate?: ((certificate: ServerCertificate) => void) | undefined;
}

const CONNECT_TIMEOUT_MS = 5000;

/**
 * Opens connections to `https://HOST:PORT`, `http://HOST:PORT` or `unix:///PATH`. If `pin` is set, only the
 * fingerprint of the certificate is checked. Appliances and clusters use self-signed certificates that do not match the
 * host name, are shared between hosts, and are not renewed.
 */
export function createConnector(
  endpoint: string,
  { ca, group, identity, onCertificate, pin, serverName }: TlsOptions = {},
): buildConnector.connector {
  const socketPath = socketPathOf(endpoint);
  if (endpoint.startsWith('http:') && (pin !== undefined || identity !== undefined)) return rejectPlainHttp(endpoint);
  if (socketPath !== undefined)
    return (options, callback) => buildConnector({ socketPath, timeout: CONNECT_TIMEOUT_MS })(options, callback);
  const build = () =>
    buildConnector({
      secureContext: endpoint.startsWith('http:') ? undefined : trustFor({ ca, identity, pin }).context,
      rejectUnauthorized: pin === undefined,
      timeout: CONNECT_TIMEOUT_MS,
      // Disables session resumption, because the server sends no certificate in a resumed session.
      maxCachedSessions: 0,
      // The clients limit the load on a server by their number of connections, which HTTP/2 would multiplex.
      allowH2: false,
    });
  const normalizedPin = pin === undefined ? undefined : normalizeFingerprint(pin);
  return (options, callback) => {
    // Built lazily, so that an invalid certificate throws when connecting, not when the client is created.
    const connect = build();
    connect(serverName ? { ...options, servername: serverName } : options, (...[error, socket]) => {
      if (error) return callback(error, null);
      const fingerprint = normalizedPin === undefined ? undefined : fingerprintOf(socket as TLSSocket);
      if (fingerprint !== normalizedPin) {
        socket.destroy();
        group?.refuse(endpoint);
        return callback(
          new SourceError('tls', describePinMismatch(fingerprint, normalizedPin, group !== undefined)),
          null,
        );
      }
      group?.add(endpoint, socket);
      const certificate = onCertificate && readCertificate(socket);
      if (certificate) onCertificate(certificate);
      callback(null, socket);
    });
  };
}

/** The path of `unix:///PATH`; undefined for any other endpoint. */
export const socketPathOf = (endpoint: string): string | undefined =>
  endpoint.startsWith('unix://') ? endpoint.slice('unix://'.length) : undefined;

/** Returns a connector that always fails, because plain HTTP would silently ignore the configured certificates. */
function rejectPlainHttp(endpoint: string): buildConnector.connector {
  const error = new SourceError('protocol', `${endpoint} uses plain HTTP, but certificates are configured`);
  return (_options, callback) => setImmediate(callback, error, null);
}

/** Returns an empty string if the server sent no certificate. Must not throw, because it runs in a socket callback. */
function fingerprintOf(socket: TLSSocket): string {
  try {
    return normalizeFingerprint(socket.getPeerCertificate().fingerprint256 ?? '');
  } catch {
    return '';
  }
}
