import { isIP } from 'node:net';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { isMachineName } from './machine-name.ts';
import { refuseForm } from './refuse-form.ts';
import { healthRoutes, scrapeRoutes } from './scrape-routes.ts';

/** The referrer policy is not `no-referrer`, because browsers then send `Origin: null` with the forms of the page. */
const securityHeaders: Readonly<Record<string, string>> = {
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'same-origin',
  'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
};

/** Routes that can start a read of the cluster. */
const readingRoutes: ReadonlySet<string | undefined> = new Set(['/metrics', '/probe', '/api/preflight', '/-/ready']);

interface HostPolicy {
  readonly hosts: readonly string[];
  /** Whether there is a login, or the configuration says that none is needed. */
  readonly isLoginSettled: boolean;
}

/** Checks `Host` and `Origin` of every request. `getPolicy` is a function because a reload can change it. */
export function controlAccess(server: FastifyInstance, getPolicy: () => HostPolicy): void {
  server.addHook('onRequest', async (request, reply) => {
    reply.headers(securityHeaders);
    const refusal = findRefusal(request, getPolicy());
    if (!refusal) return;
    const { reason: problem, remedy, status } = refusal;
    if (remedy && request.routeOptions.url === '/accept') await refuseForm(reply, { status, problem, remedy });
    else await reply.code(status).send(`${problem}\n`);
  });
}

interface Refusal {
  readonly status: 400 | 403;
  readonly reason: string;
  /** For someone who has pressed a button. */
  readonly remedy?: string;
}

const PROXY_REMEDY =
  'If you pressed a button of rackwatch, your reverse proxy changes the Host header. Make it pass on the original one. ' +
  'In nginx, add "proxy_set_header Host $http_host;". In Apache, add "ProxyPreserveHost On".';

/** Load balancers and Prometheus may use any name. Health checks reveal nothing, and a login stops DNS rebinding. */
const acceptsAnyHost = (route: string | undefined, { hosts, isLoginSettled }: HostPolicy): boolean =>
  healthRoutes.has(route) || (isLoginSettled && hosts.length === 0 && scrapeRoutes.has(route));

function findRefusal(request: FastifyRequest, policy: HostPolicy): Refusal | undefined {
  const { hosts } = policy;
  const { headers, method, raw } = request;
  const hostHeaders = raw.rawHeaders.filter((name, i) => i % 2 === 0 && name.toLowerCase() === 'host');
  if (hostHeaders.length > 1) return { status: 400, reason: 'The request has more than one Host header.' };
  // HTTP/1.0 allows a request without Host; browsers always send one.
  const host = headers.host ?? '';
  if (host !== '' && !acceptsAnyHost(request.routeOptions.url, policy) && !isKnownHost(host, hosts))
    return { status: 403, reason: describeUnknownHost(host, hosts) };
  const isWrite = method !== 'GET' && method !== 'HEAD' && method !== 'OPTIONS';
  // A person may follow a link, such as that to /metrics on the page of Prometheus.
  const isClick = headers['sec-fetch-user'] === '?1' && headers['sec-fetch-dest'] === 'document';
  const causesRead = readingRoutes.has(request.routeOptions.url) && !isClick;
  if (((isWrite || causesRead) && !isSameOrigin(headers, host)) || (causesRead && isForeignElement(headers, host)))
    return { status: 403, reason: 'Another web site sent this request: Origin and Host differ.', remedy: PROXY_REMEDY };
  return undefined;
}

/** Explains how to allow the host in the configuration. */
function describeUnknownHost(host: string, hosts: readonly string[]): string {
  const name = hostnameOf(host);
  if (!/^[a-z0-9_.-]+$/.test(name)) return 'The Host header is not a host name, so "hosts" cannot allow it.';
  return `Host ${name} is not allowed. Add it to "hosts" in the configuration: hosts: [${[...hosts, name].join(', ')}]`;
}

/**
 * Protects against DNS rebinding: a web site points its own name to our address and reads our responses in a visitor's
 * browser. The attack does not work with an IP address, a name without a dot or a name of this machine.
 */
export function isKnownHost(host: string, hosts: readonly string[]): boolean {
  const name = hostnameOf(host);
  if (isIP(name) !== 0 || /^[a-z0-9_-]+$/.test(name) || name.endsWith('.localhost')) return true;
  return hosts.some((known) => known.toLowerCase() === name) || isMachineName(name);
}

/** The host without port and brackets, in lower case. */
function hostnameOf(host: string): string {
  const name = host.toLowerCase().replace(/:\d{1,5}$/, '');
  return name.startsWith('[') && name.endsWith(']') ? name.slice(1, -1) : name;
}

/** Also returns true for clients other than browsers, which send neither of these headers. */
function isSameOrigin({ origin, 'sec-fetch-site': site }: FastifyRequest['headers'], host: string): boolean {
  if (site !== undefined && site !== 'same-origin' && site !== 'none') return false;
  return origin === undefined || /^https?:\/\/(.*)$/.exec(origin)?.[1]?.toLowerCase() === host.toLowerCase();
}

/**
 * Over plain HTTP beyond loopback, browsers send no `Sec-Fetch-Site`. Images and scripts of another site then show by a
 * foreign or hidden `Referer`. A frame cannot be told from a link.
 */
function isForeignElement(headers: FastifyRequest['headers'], host: string): boolean {
  const { accept = '', referer, 'user-agent': agent = '' } = headers;
  if (headers['sec-fetch-site'] !== undefined || accept.startsWith('text/html')) return false;
  if (referer !== undefined) return referer.split('/')[2]?.toLowerCase() !== host.toLowerCase();
  return agent.startsWith('Mozilla/') && headers['accept-language'] !== undefined;
}
