import net from 'node:net';
import type { Duplex } from 'node:stream';
import tls from 'node:tls';
import { SourceError } from '../../engine/errors.ts';
import { readText } from '../text-file.ts';
import { type TrustOptions, trustFor } from '../tls/trust.ts';

/** An active OVSDB connection method (ovsdb(7), "Active Connection Methods"). */
export type Remote =
  | { readonly kind: 'tcp' | 'ssl'; readonly host: string; readonly port: number }
  | { readonly kind: 'unix'; readonly path: string };

/**
 * Parses `ssl:10.0.0.11:6641`, `tcp:[2001:db8::1]:6642` or `unix:/run/ovn/ovnnb_db.sock`. Also accepts `tcp://` and
 * `ssl://`, which people write by habit.
 * @throws SourceError `not_found` for anything else
 */
export function parseRemote(text: string): Remote {
  const unix = /^unix:(\/.+)$/.exec(text);
  if (unix) return { kind: 'unix', path: unix[1] as string };
  const inet = /^(tcp|ssl):(?:\/\/)?(?:\[([0-9a-fA-F:.%a-z]+)\]|([^[\]:/]+)):(\d{1,5})$/.exec(text);
  const port = Number(inet?.[4]);
  if (!inet || port === 0 || port > 65_535)
    throw new SourceError('not_found', `${text}: not tcp:HOST:PORT, ssl:HOST:PORT or unix:/PATH`);
  return { kind: inet[1] as 'tcp' | 'ssl', host: (inet[2] ?? inet[3]) as string, port };
}

/** Removes `tcp:`, `ssl:` or `unix:` from an address. The result is used as the name of the database server. */
export const serverOf = (text: string): string => text.slice(text.indexOf(':') + 1).replace(/^\/\//, '');

const readBuffer = Buffer.allocUnsafeSlow(64 * 1024);

/** Files for `ssl:`. They are read for every connection, so that they can be renewed. */
export interface TlsFiles {
  /** CA certificate. */
  readonly authority: string;
  /** Only needed if the server requires a client certificate. */
  readonly client: { readonly certificate: string; readonly key: string } | undefined;
  /** Accepted names in the server's certificate; if empty, any certificate signed by the CA is accepted. */
  readonly serverNames: readonly string[];
}

/** Connects to a server. For `ssl:`, verifies its certificate. */
export async function connect(remote: Remote, files: TlsFiles | undefined, signal: AbortSignal): Promise<Duplex> {
  const socket = openSocket(remote, files);
  const readyEvent = remote.kind === 'ssl' ? 'secureConnect' : 'connect';
  try {
    await new Promise<void>((resolve, reject) => {
      const onAbort = () => reject(new SourceError('timeout', 'connection timed out'));
      if (signal.aborted) return onAbort();
      signal.addEventListener('abort', onAbort, { once: true });
      const onClose = () => reject(describeClose(socket));
      socket.once(readyEvent, () => {
        signal.removeEventListener('abort', onAbort);
        socket.off('close', onClose);
        resolve();
      });
      socket.once('error', reject);
      socket.once('close', onClose);
    });
    return socket;
  } catch (error) {
    socket.destroy();
    throw remote.kind === 'ssl' && isReset(error) ? noTlsOnPortError(error) : describeStreamError(error);
  }
}

/**
 * Uses one buffer for all sockets, because allocating one for each small message, as streams do by default, costs more
 * than processing it. Listeners of `data` must therefore copy any bytes that they keep.
 */
function openSocket(remote: Remote, files: TlsFiles | undefined): net.Socket {
  const callback = (length: number, bytes: Uint8Array) => {
    socket.emit('data', Buffer.from(bytes.buffer, bytes.byteOffset, length));
    return true;
  };
  const socket = createSocket(remote, files, { buffer: readBuffer, callback });
  return socket;
}

function createSocket(remote: Remote, files: TlsFiles | undefined, onread: net.OnReadOpts): net.Socket {
  if (remote.kind === 'unix') return net.connect({ path: remote.path, onread });
  const { host, port } = remote;
  if (remote.kind === 'tcp') return net.connect({ host, port, noDelay: true, onread });
  if (!files) throw new SourceError('tls', 'an ssl: address requires the tls section in the configuration');
  const options = {
    host,
    port,
    // Node's type definitions lack `onread` for TLS.
    onread,
    secureContext: trustFor(readTlsOptions(files)).context,
    // Certificates of ovs-pki contain a generated name instead of the host name. So without `serverNames`, only the
    // chain is verified, as in the tools of Open vSwitch.
    checkServerIdentity: (_host: string, certificate: tls.PeerCertificate) =>
      checkNames(files.serverNames, certificate),
  };
  return tls.connect(options);
}

/** @throws SourceError `tls` when a file cannot be read */
export function readTlsOptions({ authority, client }: TlsFiles): TrustOptions {
  try {
    return {
      ca: readText(authority),
      identity: client && { certificate: readText(client.certificate), key: readText(client.key) },
    };
  } catch (error) {
    throw new SourceError('tls', 'a file of the TLS configuration cannot be read', { cause: error });
  }
}

function checkNames(names: readonly string[], certificate: tls.PeerCertificate): Error | undefined {
  if (names.length === 0 || names.some((name) => !tls.checkServerIdentity(name, certificate))) return undefined;
  return new SourceError('tls', `the server's certificate has none of the names ${names.join(', ')}`);
}

const isReset = (error: unknown): boolean => (error as { code?: unknown }).code === 'ECONNRESET';

/** ovsdb-server closes a connection to its `ptcp:` port that begins with a TLS handshake. */
const noTlsOnPortError = (cause: unknown): SourceError =>
  new SourceError(
    'tls',
    'the server closed the connection during the TLS handshake: if it does not use TLS, use tcp: instead of ssl:',
    { cause },
  );

/** Suggests `ssl:` if a server closes a TCP connection without a response, as ovsdb-server does at a `pssl:` port. */
export function describeClose(stream: Duplex): SourceError {
  const isTcp = stream instanceof net.Socket && !(stream instanceof tls.TLSSocket) && stream.remoteFamily;
  const hint = isTcp && stream.bytesRead === 0 ? ' without a response: if it uses TLS, use ssl: instead of tcp:' : '';
  return new SourceError('connect', `the server closed the connection${hint}`);
}

/**
 * With TLS 1.3, the server checks the client certificate after the client has finished the handshake. A rejection
 * therefore arrives as a TLS alert with the first read (RFC 8446 section 4.4.2.4), and is converted to an `auth` error.
 */
export function describeStreamError(error: unknown): unknown {
  const code = String((error as { code?: unknown } | undefined)?.code ?? '');
  if (!/^ERR_SSL_.*ALERT/.test(code)) return error;
  return new SourceError('auth', `the server rejected our certificate: ${code.slice(8).toLowerCase()}`, {
    cause: error,
  });
}
