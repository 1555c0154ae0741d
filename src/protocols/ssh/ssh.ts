import type { Duplex } from 'node:stream';
import type { Client, ConnectConfig } from 'ssh2';
import { codeOf, SourceError } from '../../engine/errors.ts';
import { lookUp } from '../../engine/look-up.ts';
import type { Secret } from '../secret.ts';

export interface SshAccess {
  readonly address: string;
  readonly port: number;
  readonly user: string;
  readonly key_file: Secret;
  /** Public keys of the host as in known_hosts, but without host names: `ssh-ed25519 AAAA…`. */
  readonly host_keys: readonly string[];
}

const HANDSHAKE_TIMEOUT_MS = 5_000;
const KEEPALIVE_MS = 15_000;

/** RFC 8332: SHA-2 signatures of ssh-rsa keys have algorithm names that differ from the key type. */
const signatureAlgorithms: Readonly<Record<string, readonly string[]>> = {
  'ssh-rsa': ['rsa-sha2-512', 'rsa-sha2-256'],
};

/**
 * Connects to unix sockets of a host through a shared SSH connection, with one forwarded stream per socket
 * (OpenSSH's extension `streamlocal`, PROTOCOL section 2.4). Starts no program on the host.
 */
export class SshTunnel {
  readonly #access: SshAccess;
  #client: Promise<Client> | undefined;

  constructor(access: SshAccess) {
    this.#access = access;
  }

  /** Connects to the socket at this path. @throws SourceError */
  async dial(path: string): Promise<Duplex> {
    this.#client ??= this.#connect().catch((error: unknown) => {
      // An unreadable or invalid key fails before the client can emit an event.
      this.#client = undefined;
      throw error;
    });
    const client = await this.#client;
    return new Promise((resolve, reject) => {
      client.openssh_forwardOutStreamLocal(path, (error, stream) => {
        if (error) reject(explainForwardError(error, path));
        else resolve(stream);
      });
    });
  }

  async close(): Promise<void> {
    const client = await this.#client?.catch(() => undefined);
    client?.end();
  }

  async #connect(): Promise<Client> {
    // Most installations do not use SSH, and the library is slow to load.
    const { default: ssh2 } = await import('ssh2');
    return new Promise((resolve, reject) => {
      const client = new ssh2.Client();
      let unknownHostKey: string | undefined;
      const resetClient = () => {
        this.#client = undefined;
      };
      client.on('ready', () => resolve(client));
      client.on('error', (error) => {
        resetClient();
        reject(explainConnectError(error, this.#access, unknownHostKey));
      });
      client.on('close', resetClient);
      client.connect({
        ...connectConfig(this.#access),
        hostVerifier: (key: Buffer) => {
          const isKnown = this.#access.host_keys.some((line) => line.split(/\s+/)[1] === key.toString('base64'));
          if (!isKnown) unknownHostKey = key.toString('base64');
          return isKnown;
        },
      });
    });
  }
}

const connectConfig = ({ address, host_keys, key_file, port, user }: SshAccess): ConnectConfig => ({
  host: address,
  port,
  username: user,
  privateKey: key_file.reveal(),
  readyTimeout: HANDSHAKE_TIMEOUT_MS,
  keepaliveInterval: KEEPALIVE_MS,
  algorithms: {
    // Only negotiates the types of the configured host keys.
    serverHostKey: host_keys.flatMap((line) => {
      const type = line.split(/\s+/)[0] as string;
      return lookUp(signatureAlgorithms, type) ?? [type];
    }) as NonNullable<NonNullable<ConnectConfig['algorithms']>['serverHostKey']>,
  },
});

function explainConnectError(
  error: Error & { level?: string },
  { address, user }: SshAccess,
  unknownHostKey: string | undefined,
): SourceError {
  if (unknownHostKey !== undefined)
    return new SourceError('tls', `${address} has a different host key than configured`);
  if (error.level === 'client-authentication')
    return new SourceError('auth', `${address} rejects the key of ${user}`, { cause: error });
  if (error.level === 'client-timeout') return new SourceError('timeout', `${address}: SSH handshake timed out`);
  const code = codeOf(error);
  return new SourceError(code === 'internal' ? 'protocol' : code, `${address}: ${error.message}`, { cause: error });
}

/** Reason codes of RFC 4254 section 5.1: 1 is "administratively prohibited", 2 is "connect failed". */
function explainForwardError(error: Error & { reason?: number }, path: string): SourceError {
  if (error.reason === 1) return new SourceError('forbidden', `the host does not forward ${path}`, { cause: error });
  return new SourceError('connect', `${path}: ${error.message}`, { cause: error });
}
