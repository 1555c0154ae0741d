import { statSync } from 'node:fs';
import type { Server } from 'node:https';
import type { TLSSocket } from 'node:tls';
import type { FastifyInstance, FastifyReply } from 'fastify';
import type { Logger } from 'pino';
import { describeError } from '../engine/errors.ts';
import { type Login, Passwords } from './passwords.ts';
import { TokenBucket } from './token-bucket.ts';
import { loadWebConfig, stampOf, type WebConfig } from './web-config.ts';
import { isAdmitted } from './web-tls.ts';

/** How often the files are checked for changes. */
const CHECK_INTERVAL_MS = 1000;

type WebLog = Pick<Logger, 'warn' | 'error'>;

/** Reloads the web configuration when its files change. If the new one is invalid, the old one is kept. */
class WebConfigReader {
  current: WebConfig;
  readonly #onChange: (web: WebConfig) => void;
  readonly #log: WebLog;
  #checkedAt = performance.now();
  /** File stamp and reason of the last failed reload, so that each failure is logged once. */
  #loggedFailure = '';

  constructor(web: WebConfig, log: WebLog, onChange: (web: WebConfig) => void) {
    this.current = web;
    this.#log = log;
    this.#onChange = onChange;
  }

  refresh(): WebConfig {
    if (performance.now() - this.#checkedAt < CHECK_INTERVAL_MS) return this.current;
    this.#checkedAt = performance.now();
    const { file, files, stamp } = this.current;
    const newStamp = stampOf(files);
    // A failed reload keeps the old stamp and is retried at each check, as it may depend on files outside the stamp.
    if (newStamp === stamp) return this.current;
    try {
      // An empty file disables all protection, and may be the result of a full disk.
      if (statSync(file).size === 0) throw new Error(`${file} is empty`);
      const changed = loadWebConfig(file);
      for (const change of describeChanges(this.current, changed)) this.#log.warn({ file }, change);
      this.current = keepTls(this.current, changed);
      this.#onChange(this.current);
    } catch (error) {
      const reason = describeError(error);
      const failure = `${newStamp}\n${reason}`;
      if (failure !== this.#loggedFailure)
        this.#log.error({ reason }, 'invalid web configuration; keeping the old one');
      this.#loggedFailure = failure;
    }
    return this.current;
  }
}

/** Returns the new configuration, with the old TLS settings if it turns TLS on or off: that needs a restart. */
function keepTls(before: WebConfig, { policy, tls, ...changed }: WebConfig): WebConfig {
  if (!before.tls) return changed;
  return tls ? { ...changed, policy, tls } : { ...changed, policy: before.policy, tls: before.tls };
}

/** Warnings about protection that a changed file removes, and settings that need a restart. */
function describeChanges(before: WebConfig, now: WebConfig): readonly string[] {
  const changes: readonly (readonly [boolean, string])[] = [
    [
      before.tls !== undefined && now.tls === undefined,
      'tls_server_config was removed: TLS stays on with the last certificate until the next start',
    ],
    [before.tls === undefined && now.tls !== undefined, 'tls_server_config was added: TLS is off until the next start'],
    [before.users.size > 0 && now.users.size === 0, 'basic_auth_users was removed: no password is required'],
    [
      requiresCertificate(before) && now.tls !== undefined && !requiresCertificate(now),
      'client_auth_type was changed: no client certificate is required',
    ],
    [before.rateLimit !== undefined && now.rateLimit === undefined, 'rate_limit was removed: requests are not limited'],
  ];
  return changes.filter(([applies]) => applies).map(([, text]) => text);
}

const requiresCertificate = ({ policy }: WebConfig): boolean => policy?.client_auth_type.startsWith('Require') ?? false;

/** Applies client certificates, rate limit, headers and basic authentication (RFC 7617) to every route. */
export function protect(server: FastifyInstance, web: WebConfig, log: WebLog): void {
  const reader = new WebConfigReader(web, log, (changed) => useTls(server, web, changed));
  const passwords = new Passwords();
  const bucket = new TokenBucket();
  server.addHook('onClose', () => passwords.close());
  guardHandshakes(server, reader);
  server.addHook('onRequest', async (request, reply) => {
    const { headers, rateLimit, users } = reader.refresh();
    if (rateLimit && !bucket.take(rateLimit)) return refuse(reply, 429, 'Too many requests.');
    reply.headers(headers);
    if (users.size === 0) return;
    const isKnown = await passwords.isKnown(users, readCredentials(request.headers.authorization), request.ip);
    if (isKnown === undefined) return refuse(reply, 429, 'Too many concurrent logins.');
    if (!isKnown) await refuse(reply.header('www-authenticate', 'Basic'), 401, 'Unauthorized.');
  });
}

async function refuse(reply: FastifyReply, status: number, reason: string): Promise<void> {
  await reply.code(status).send(`${reason}\n`);
}

function useTls(server: FastifyInstance, { tls: initialTls }: WebConfig, { tls }: WebConfig): void {
  if (!initialTls || !tls) return;
  const https = server.server as unknown as Server & { requestCert?: unknown; rejectUnauthorized?: unknown };
  https.setSecureContext(tls);
  https.requestCert = tls.requestCert;
  https.rejectUnauthorized = tls.rejectUnauthorized;
}

function guardHandshakes(server: FastifyInstance, reader: WebConfigReader): void {
  if (!reader.current.tls) return;
  const https = server.server as unknown as Server;
  // Reloads a changed file before the handshake, so that the new policy applies to this connection.
  https.on('connection', () => void reader.refresh());
  https.prependListener('secureConnection', (socket: TLSSocket) => {
    const { policy } = reader.current;
    if (!policy || !isAdmitted(socket, policy)) socket.destroy();
  });
}

function readCredentials(header = ''): Login {
  const encoded = /^basic +([^ ]+) *$/i.exec(header)?.[1] ?? '';
  const text = Buffer.from(encoded, 'base64').toString('utf8');
  const colon = text.indexOf(':');
  return colon < 0 ? { user: '', password: '' } : { user: text.slice(0, colon), password: text.slice(colon + 1) };
}
