import type { Server } from 'node:https';
import { TLSSocket } from 'node:tls';
import type { FastifyInstance, FastifyReply } from 'fastify';
import type { Logger } from 'pino';
import { METRICS_USER } from '../config/logins.ts';
import { describeError } from '../engine/errors.ts';
import { type Login, PasswordVerifier } from './passwords.ts';
import { healthRoutes, scrapeRoutes } from './scrape-routes.ts';
import { TokenBucket } from './token-bucket.ts';
import { hasLogin, loadWebConfig, stampOf, type WebConfig } from './web-config.ts';
import { isClientAllowed } from './web-tls.ts';

/** How often the files are checked for changes. */
const CHECK_INTERVAL_MS = 1000;

type WebLog = Pick<Logger, 'warn' | 'error'>;

/** Reloads the web configuration when its files change. If the new one is invalid, the old one is kept. */
class WebConfigReader {
  current: WebConfig;
  readonly #onChange: (web: WebConfig) => void;
  readonly #log: WebLog;
  readonly #needsLogin: () => boolean;
  #checkedAt = performance.now();
  /** File stamp and reason of the last failed reload, so that each failure is logged once. */
  #loggedFailure = '';

  constructor(web: WebConfig, log: WebLog, needsLogin: () => boolean, onChange: (web: WebConfig) => void) {
    this.#needsLogin = needsLogin;
    this.current = web;
    this.#log = log;
    this.#onChange = onChange;
  }

  refresh(): WebConfig {
    if (performance.now() - this.#checkedAt < CHECK_INTERVAL_MS) return this.current;
    this.#checkedAt = performance.now();
    const { file, files, stamp } = this.current;
    const newStamp = stampOf(files);
    // A failed reload keeps the old stamp, so each check retries it: the cause may be a file that the stamp omits.
    if (newStamp === stamp) return this.current;
    try {
      const reloaded = loadWebConfig(file);
      const next = keepTls(this.current, reloaded);
      if (this.#needsLogin() && hasLogin(this.current) && !hasLogin(next))
        throw new Error(`${file} would remove the login of a port that other hosts can reach, without "login: none"`);
      for (const change of describeChanges(this.current, reloaded)) this.#log.warn({ file }, change);
      this.current = next;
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

/** Returns the new configuration. Keeps the old TLS settings if it would turn TLS on or off, which needs a restart. */
function keepTls(before: WebConfig, { tlsConfig, tls, ...rest }: WebConfig): WebConfig {
  if (!before.tls) return rest;
  return tls ? { ...rest, tlsConfig, tls } : { ...rest, tlsConfig: before.tlsConfig, tls: before.tls };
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

const requiresCertificate = ({ tlsConfig }: WebConfig): boolean =>
  tlsConfig?.client_auth_type.startsWith('Require') ?? false;

/**
 * Applies client certificates, rate limit, headers and basic authentication (RFC 7617) to every route.
 * @param needsLogin whether an edit of the file must keep a login
 * @returns a function that returns the configuration in force
 */
export function applyWebConfig(
  server: FastifyInstance,
  web: WebConfig,
  log: WebLog,
  needsLogin: () => boolean,
): () => WebConfig {
  const reader = new WebConfigReader(web, log, needsLogin, (reloaded) => updateTls(server, web, reloaded));
  const passwords = new PasswordVerifier();
  const bucket = new TokenBucket();
  server.addHook('onClose', () => passwords.close());
  checkClientCertificates(server, reader);
  server.addHook('onRequest', async (request, reply) => {
    const { headers, rateLimit, tlsConfig, users } = reader.refresh();
    // The connection may be older than an edit that has replaced the passwords with client certificates.
    if (tlsConfig && request.socket instanceof TLSSocket && !isClientAllowed(request.socket, tlsConfig))
      return refuse(reply.header('connection', 'close'), 403, 'The client certificate is missing or not allowed.');
    if (rateLimit && !bucket.take(rateLimit)) return refuse(reply, 429, 'Too many requests.');
    reply.headers(headers);
    if (users.size === 0) return;
    const login = readCredentials(request.headers.authorization);
    const isValid = await passwords.verify(users, login, request.ip);
    if (isValid === undefined) return refuse(reply, 429, 'Too many concurrent logins.');
    if (!isValid) return refuse(reply.header('www-authenticate', 'Basic'), 401, 'Unauthorized.');
    const route = request.routeOptions.url;
    if (login.user === METRICS_USER && !scrapeRoutes.has(route) && !healthRoutes.has(route))
      await refuse(reply, 403, `The user ${METRICS_USER} can only read metrics.`);
  });
  return () => reader.current;
}

async function refuse(reply: FastifyReply, status: number, reason: string): Promise<void> {
  await reply.code(status).send(`${reason}\n`);
}

function updateTls(server: FastifyInstance, { tls: initialTls }: WebConfig, { tls }: WebConfig): void {
  if (!initialTls || !tls) return;
  const https = server.server as unknown as Server & { requestCert?: unknown; rejectUnauthorized?: unknown };
  https.setSecureContext(tls);
  https.requestCert = tls.requestCert;
  https.rejectUnauthorized = tls.rejectUnauthorized;
}

function checkClientCertificates(server: FastifyInstance, reader: WebConfigReader): void {
  if (!reader.current.tls) return;
  const https = server.server as unknown as Server;
  // Reloads a changed file before the handshake, so that the new TLS settings apply to this connection.
  https.on('connection', () => void reader.refresh());
  https.prependListener('secureConnection', (socket: TLSSocket) => {
    const { tlsConfig } = reader.current;
    if (!tlsConfig || !isClientAllowed(socket, tlsConfig)) socket.destroy();
  });
}

export function readCredentials(header = ''): Login {
  const encoded = /^basic +([^ ]+) *$/i.exec(header)?.[1] ?? '';
  const text = Buffer.from(encoded, 'base64').toString('utf8');
  const colon = text.indexOf(':');
  return colon < 0 ? { user: '', password: '' } : { user: text.slice(0, colon), password: text.slice(colon + 1) };
}
