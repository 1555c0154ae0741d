import { createHash, randomBytes } from 'node:crypto';
import { WebUrl } from '../../protocols/http/web-url.ts';
import { attempt } from '../../protocols/probe/attempt.ts';
import type { Network } from '../../protocols/probe/network.ts';
import type { Attempt } from '../../protocols/probe/result.ts';
import { partsOfUrl } from '../../sources/probes/config.ts';
import { planConfigured } from '../../sources/probes/requests.ts';

/** What a probe has for each request, with the default timeout of its source. */
const TIMEOUT_MS = 5000;
const MAX_BODY_BYTES = 2 ** 16;

/** Tries a site as its probe would. */
export const tryAsProbe = (url: URL, address: string | undefined, network: Network): Promise<Attempt> =>
  attempt(
    planConfigured({ url: new WebUrl(url.href), address }).request(),
    network,
    TIMEOUT_MS,
    new AbortController().signal,
  );

/** The first answer of a web server, by which two servers or two sites can be told apart. */
export interface Answer {
  readonly status: number | undefined;
  readonly bodyDigest: string;
  readonly certificate: string | undefined;
}

/**
 * Requests the start page of a site at an address, with any certificate. The address may belong to another site, so
 * the path and the query, which can be secret, are not sent.
 */
export async function askForStartPage(site: URL, address: string, network: Network): Promise<Answer> {
  const { host, port, protocol } = partsOfUrl({ url: site.origin });
  const hash = createHash('sha256');
  const http = {
    url: new URL(site.origin),
    method: 'GET',
    headers: {},
    maxBodyBytes: MAX_BODY_BYTES,
    onBody: (chunk: Buffer) => void hash.update(chunk),
    acceptsStatus: () => true,
  } as const;
  const tls = protocol === 'https' ? { name: host, protocols: ['http/1.1'] } : undefined;
  const request = { host: address, port, tls, http, acceptsAnyAnswer: true };
  const { certificate, status } = await attempt(request, network, TIMEOUT_MS, new AbortController().signal);
  return { status, bodyDigest: hash.copy().digest('hex'), certificate: certificate?.fingerprint };
}

/** Pages with a session or a time differ for each request, so with TLS, the certificate replaces the page. */
export const isSameSite = (a: Answer, b: Answer): boolean =>
  a.status !== undefined &&
  a.status === b.status &&
  (a.certificate === undefined ? a.bodyDigest === b.bodyDigest : a.certificate === b.certificate);

/**
 * Tries the public URL of a site that a published port serves. A router without hairpin NAT can answer there with its
 * own login page, which it does for every name.
 * @returns the result, if that site answers and passes
 */
export async function tryAsVisitor(
  site: URL,
  port: { readonly url: URL; readonly address: string },
  network: Network,
  known?: Attempt,
): Promise<Attempt | undefined> {
  const result = known ?? (await tryAsProbe(site, undefined, network));
  const { address = '', certificate, failure } = result;
  if (failure) return undefined;
  if (certificate) return result;
  const inDns = await askForStartPage(site, address, network);
  const isSame = isSameSite(inDns, await askForStartPage(port.url, port.address, network));
  return isSame || (await knowsName(site, inDns, address, network)) ? result : undefined;
}

/**
 * Whether the server treats the name of the site differently from names that it doesn't know. It asks for two such
 * names, because a default page can differ for each request.
 */
export async function knowsName(site: URL, answer: Answer, address: string, network: Network): Promise<boolean> {
  const askForUnknown = () => {
    const unknown = new URL(site.origin);
    unknown.hostname = `${randomBytes(6).toString('hex')}.invalid`;
    return askForStartPage(unknown, address, network);
  };
  const [first, second] = await Promise.all([askForUnknown(), askForUnknown()]);
  const fields = ['status', 'bodyDigest', 'certificate'] as const;
  // A wildcard certificate has names that the server doesn't serve. Such a server may refuse or misdirect all others.
  const isRefusal = answer.status === undefined || answer.status === 421;
  return !isRefusal && fields.some((field) => first[field] === second[field] && first[field] !== answer[field]);
}
