import { createHash, randomUUID, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer as createHttpServer, type IncomingMessage, type RequestListener } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';
import { onTestFinished } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import type { KeyLab } from './read-only-key.ts';

/**
 * The trust store and authorization of a standalone server. `testReadOnlyKey` has run against this mock, LXD 5.21.7 and
 * Incus 7.0.2. Incus 7.6 follows its source.
 */

const routing = ['authorization_scriptlet', 'authorization_client_routing'];
const releases = {
  'lxd 5.0': { extensions: ['certificate_token'], settings: undefined },
  'lxd 5.21': { extensions: ['explicit_trust_token', 'access_management_tls'], settings: undefined },
  'incus 6.0': { extensions: ['authorization_scriptlet'], settings: undefined },
  // An untrusted client gets these settings, and no extensions.
  'incus 7.0': { extensions: routing, settings: ['authorization.client.tls'] },
  'incus 7.6': {
    extensions: [...routing, 'authorization_scriptlet_request'],
    settings: ['authorization.client.tls', 'boot.pxe'],
  },
} as const;

export type Release = keyof typeof releases;

interface Trusted {
  readonly name: string;
  readonly restricted?: boolean;
  readonly projects?: readonly string[];
  /** Only for an identity of LXD. */
  readonly groups?: readonly string[];
}

type Permission = Readonly<Record<'entitlement' | 'url', string>>;
type Grant = Partial<Trusted>;

interface Request {
  /** A fingerprint, or `root` at the socket. */
  readonly user: string;
  readonly id: string;
  readonly project: string;
  readonly ifMatch: string | undefined;
  // biome-ignore lint/suspicious/noExplicitAny: each route has its own
  readonly body: any;
}

class Refusal extends Error {
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

function refuse(status: number, message: string): never {
  throw new Refusal(status, message);
}

const fingerprintOf = (certificate: string | Buffer) =>
  createHash('sha256').update(new X509Certificate(certificate).raw).digest('hex');

const [serverKey, adminKey, restrictedKey] = await Promise.all([
  createIdentity({ commonName: 'server', usage: 'server', curve: 'P-256' }),
  createIdentity({ commonName: 'admin', usage: 'client', curve: 'P-256' }),
  createIdentity({ commonName: 'restricted', usage: 'client', curve: 'P-256' }),
]);

class TrustStore {
  readonly trusted = new Map<string, Trusted>([
    [adminKey.fingerprint, { name: 'admin' }],
    [restrictedKey.fingerprint, { name: 'restricted', restricted: true, projects: ['web'] }],
  ]);
  readonly groups = new Map<string, readonly Permission[]>();
  readonly tokens = new Map<string, Grant>();
  readonly config: Record<string, string> = {};
  readonly instances = ['default/c1', 'web/w1', 'web/w2'];
  /** As in a cluster, the instances of an offline member only have their names. */
  isOffline = false;
  /** Runs before each request that is not a GET. */
  beforeWrite: (request: string) => void = () => undefined;
  readonly release: Release;

  constructor(release: Release) {
    this.release = release;
  }

  get server(): 'lxd' | 'incus' {
    return this.release.startsWith('lxd') ? 'lxd' : 'incus';
  }

  get etag(): string {
    return `"${createHash('sha256').update(JSON.stringify(this.config)).digest('hex')}"`;
  }

  permissionsOf(user: string): readonly Permission[] {
    return (this.trusted.get(user)?.groups ?? []).flatMap((group) => this.groups.get(group) ?? []);
  }

  /** @param instance `PROJECT/NAME`; without it, the object is the server */
  require(user: string, entitlement: string, instance = ''): void {
    if (user !== 'root' && !this.#allows(user, entitlement, instance)) refuse(403, 'Permission denied');
  }

  #allows(user: string, entitlement: string, instance: string): boolean {
    const { groups, name, projects = [], restricted } = this.trusted.get(user) ?? refuse(403, 'not authorized');
    const [project = '', instanceName] = instance.split('/');
    if (restricted) return projects.includes(project);
    const url = `/1.0/instances/${instanceName}?project=${project}`;
    if (groups)
      return this.permissionsOf(user).some(
        (granted) => granted.entitlement === 'admin' || (granted.entitlement === entitlement && granted.url === url),
      );
    if (this.config['authorization.client.tls'] !== 'scriptlet') return true;
    const scriptlet = this.config['authorization.scriptlet'] ?? '';
    if (scriptlet.includes(`details.Username != '${user}'`)) return false;
    const keys = JSON.parse(/^KEYS = (\[.*?^\])/ms.exec(scriptlet)?.[1]?.replace(/,\n\]/, ']') ?? '[]');
    const key = keys.find((other: Record<string, string>) => other['fingerprint'] === user || other['name'] === name);
    return !key || (entitlement === 'can_exec' && key.exec.includes(`instance:${instance}`));
  }

  describe(user: string): object {
    const { extensions, settings } = releases[this.release];
    if (user !== 'root' && !this.trusted.has(user))
      return { auth: 'untrusted', api_extensions: settings ? null : extensions };
    const { groups, restricted } = this.trusted.get(user) ?? {};
    const address = this.config['core.https_address'];
    return {
      auth: 'trusted',
      auth_user_name: user,
      api_extensions: extensions,
      config: groups || restricted ? {} : this.config,
      environment: {
        server: this.server,
        server_name: 's1',
        server_version: this.release.replace(/.* /, ''),
        addresses: address ? [address] : [],
        certificate_fingerprint: serverKey.fingerprint,
      },
    };
  }

  redeem({ body, user }: Request): void {
    const token = body.trust_token ?? body.password;
    const grant = this.tokens.get(token) ?? refuse(403, 'not authorized');
    this.tokens.delete(token);
    this.add(user, { name: 'rackwatch', ...grant });
  }

  add(fingerprint: string, key: Trusted): void {
    const isTaken = [...this.trusted.values()].some(({ name }) => name === key.name);
    if (isTaken && this.release === 'lxd 5.21') refuse(409, 'This "identity" entry already exists');
    this.trusted.set(fingerprint, key);
  }

  /** Only LXD lets a limited key remove itself. */
  remove({ id, user }: Request, isIdentity: boolean): void {
    if (!this.trusted.has(id) || Boolean(this.trusted.get(id)?.groups) !== isIdentity) refuse(404, 'Not Found');
    if (id !== user || this.server === 'incus') this.require(user, 'can_edit');
    this.trusted.delete(id);
  }
}

const asAdmin = (change: (store: TrustStore, request: Request) => unknown) => (store: TrustStore, request: Request) => {
  store.require(request.user, 'can_edit');
  change(store, request);
};

const listTrusted = ({ trusted }: TrustStore) => [...trusted].map(([fingerprint, key]) => ({ fingerprint, ...key }));

const routes: Readonly<Record<string, (store: TrustStore, request: Request) => unknown>> = {
  'GET /1.0': (store, { user }) => store.describe(user),
  'PATCH /1.0': asAdmin(({ config, etag }, { body, ifMatch = etag }) =>
    ifMatch === etag ? Object.assign(config, body.config) : refuse(412, "ETag doesn't match"),
  ),
  'GET /1.0/metadata/configuration': ({ release }) => ({
    keys: releases[release].settings?.map((key) => ({ [key]: { type: 'string' } })),
  }),
  'GET /1.0/certificates': (store) => listTrusted(store).filter(({ groups }) => !groups),
  'GET /1.0/certificates/ID': ({ trusted }, { id }) => ({ restricted: false, ...trusted.get(id) }),
  'POST /1.0/certificates': (store, request) => {
    const { certificate, name } = request.body;
    if (!certificate) return store.redeem(request);
    store.require(request.user, 'can_edit');
    store.add(fingerprintOf(Buffer.from(certificate, 'base64')), { name });
  },
  'PATCH /1.0/certificates/ID': ({ trusted }, { body, id, user }) => {
    trusted.set(fingerprintOf(body.certificate), (id === user && trusted.get(id)) || refuse(403, 'Forbidden'));
    trusted.delete(id);
  },
  'DELETE /1.0/certificates/ID': (store, request) => store.remove(request, false),
  'GET /1.0/auth/identities/current': (store, { user }) => ({
    fine_grained: Boolean(store.trusted.get(user)?.groups),
    effective_permissions: store.permissionsOf(user),
  }),
  'GET /1.0/auth/identities/tls': (store) => listTrusted(store),
  'POST /1.0/auth/identities/tls': (store, request) => {
    const { certificate, groups, name } = request.body;
    if (!certificate) return store.redeem(request);
    store.require(request.user, 'can_edit');
    store.add(fingerprintOf(certificate), { name, groups });
  },
  'DELETE /1.0/auth/identities/tls/ID': (store, request) => store.remove(request, true),
  'GET /1.0/auth/groups': ({ groups }) => [...groups.keys()].map((name) => ({ name })),
  'POST /1.0/auth/groups': asAdmin(({ groups }, { body }) => groups.set(body.name, body.permissions)),
  'DELETE /1.0/auth/groups/ID': asAdmin(
    ({ groups }, { id }) => groups.delete(id) || refuse(404, 'AuthGroup not found'),
  ),
  'GET /1.0/instances': ({ instances, isOffline }) =>
    instances.map((instance) => {
      const [project, name] = instance.split('/');
      return isOffline
        ? { project, name, status: 'Error' }
        : { project, name, status: 'Stopped', expanded_config: { 'user.name': name } };
    }),
  'PATCH /1.0/instances/ID': (store, { id, project, user }) => store.require(user, 'can_edit', `${project}/${id}`),
  'GET /1.0/instances/ID/logs/exec-output': (store, { id, project, user }) =>
    store.require(user, 'can_exec', `${project}/${id}`),
};

async function answer(store: TrustStore, request: IncomingMessage): Promise<unknown> {
  const { headers, method, socket } = request;
  const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
  const idPattern = /(?<=\/(?:certificates|tls|groups|instances)\/)[^/]+/;
  const name = `${method} ${pathname.replace(idPattern, 'ID')}`;
  const certificate = socket instanceof TLSSocket ? socket.getPeerCertificate().raw : undefined;
  const user = socket instanceof TLSSocket ? (certificate ? fingerprintOf(certificate) : '') : 'root';
  const isPublic = /^(GET \/1.0(\/metadata.*)?|POST .*(certificates|tls))$/.test(name);
  const body = JSON.parse((await text(request)) || '{}');
  if (method !== 'GET') store.beforeWrite(name);
  if (!isPublic && user !== 'root' && !store.trusted.has(user)) refuse(403, 'not authorized');
  if (pathname.startsWith('/1.0/auth') && store.release !== 'lxd 5.21') refuse(404, 'not found');
  const id = decodeURIComponent(idPattern.exec(pathname)?.[0] ?? '');
  const project = searchParams.get('project') ?? 'default';
  return routes[name]?.(store, { user, id, project, body, ifMatch: headers['if-match'] }) ?? [];
}

export async function startTrustStore(release: Release) {
  const store = new TrustStore(release);
  const listener: RequestListener = (request, response) =>
    answer(store, request).then(
      (metadata) => response.setHeader('etag', store.etag).end(JSON.stringify({ type: 'sync', metadata })),
      ({ message: error, status = 500 }: Refusal) =>
        response.writeHead(status).end(JSON.stringify({ type: 'error', error, error_code: status })),
    );
  const folder = temporaryFolder();
  const socket = join(folder, 'unix.socket');
  const tls = { cert: serverKey.certificate, key: serverKey.key, requestCert: true, rejectUnauthorized: false };
  const servers = [createServer(tls, listener).listen(0, '127.0.0.1'), createHttpServer(listener).listen(socket)];
  await Promise.all(servers.map((server) => once(server, 'listening')));
  for (const server of servers) onTestFinished(() => server.close().closeAllConnections());
  const address = `127.0.0.1:${(servers[0]?.address() as AddressInfo | undefined)?.port}`;
  store.config['core.https_address'] = address;
  const save = (name: string, { certificate, key }: typeof adminKey) => {
    const files = { certificate: join(folder, `${name}.crt`), key_file: join(folder, `${name}.key`) };
    writeFileSync(files.certificate, certificate);
    writeFileSync(files.key_file, key);
    return files;
  };
  async function newToken(grant: Grant = {}) {
    const content = { fingerprint: serverKey.fingerprint, addresses: [address], secret: randomUUID() };
    const token = btoa(JSON.stringify({ ...content, ...(grant.groups && { type: 'Client certificate' }) }));
    store.tokens.set(token, grant);
    return token;
  }
  const lab = {
    server: store.server,
    endpoints: [`https://${address}`],
    socket,
    admin: save('admin', adminKey),
    restricted: save('restricted', restrictedKey),
    instances: { inDefault: 'c1', inWeb: 'w1' },
    newToken,
  } satisfies KeyLab;
  return { ...lab, store };
}
