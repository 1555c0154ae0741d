import type { IncomingMessage } from 'node:http';
import type { HttpQuestion } from './http.ts';

export const MAX_REDIRECTS = 10;

const redirectStatuses = [301, 302, 303, 307, 308];

/** The target of a redirect: `elsewhere` unless it is an HTTP URL with the same host name. */
export function redirectOf({ headers, statusCode = 0 }: IncomingMessage, from: URL): URL | 'elsewhere' | undefined {
  if (!redirectStatuses.includes(statusCode) || !headers.location) return undefined;
  // Node returns one character per byte, which `URL` would encode as two.
  const location = headers.location.replaceAll(
    /[\x80-\xff]/g,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  if (!URL.canParse(location, from.href)) return 'elsewhere';
  const target = new URL(location, from);
  return /^https?:$/.test(target.protocol) && target.hostname === from.hostname ? target : 'elsewhere';
}

/** The requests of one attempt, with the cookies that they have received. All go to one host name. */
export class Visit {
  readonly #first: HttpQuestion;
  readonly #cookies = new Map<string, Cookie>();

  constructor(first: HttpQuestion) {
    this.#first = first;
  }

  /** The request that follows a redirect. */
  next(redirect: IncomingMessage, url: URL): HttpQuestion {
    for (const line of redirect.headers['set-cookie'] ?? []) {
      const cookie = parseCookie(line);
      if (cookie) this.#cookies.set(`${cookie.name};${cookie.path}`, cookie);
    }
    const headers = mayGetSecrets(this.#first.url, url) ? { ...this.#first.headers } : {};
    const cookies = [...this.#cookies.values()].filter((cookie) => appliesTo(cookie, url));
    const pairs = cookies.map(({ name, value }) => `${name}=${value}`);
    if (headers['cookie']) pairs.push(headers['cookie']);
    if (pairs.length > 0) headers['cookie'] = pairs.join('; ');
    return { ...this.#first, url, headers };
  }
}

/** True for the same origin, and for its upgrade: from port 80 to 443, or on the same port. */
const mayGetSecrets = (configured: URL, target: URL): boolean =>
  target.host === configured.host && [configured.protocol, 'https:'].includes(target.protocol);

interface Cookie {
  readonly name: string;
  readonly value: string;
  readonly path: string;
  readonly isSecure: boolean;
  readonly isDeleted: boolean;
}

/** Undefined for a cookie with a control character, which no request may contain. */
function parseCookie(line: string): Cookie | undefined {
  const [, name, value = ''] = /^([^=;]+)=([^;]*)/.exec(line) ?? [];
  if (name === undefined || /[^\t -~\x80-\xff]/.test(name + value)) return undefined;
  const attribute = (key: string) => new RegExp(`;\\s*${key}\\s*=([^;]*)`, 'i').exec(line)?.[1]?.trim();
  const maxAge = attribute('max-age');
  return {
    name: name.trim(),
    value: value.trim(),
    path: attribute('path')?.match(/^\/.*/)?.[0] ?? '/',
    isSecure: /;\s*secure\s*(;|$)/i.test(line),
    isDeleted: maxAge ? Number(maxAge) <= 0 : Date.parse(attribute('expires') ?? '') <= Date.now(),
  };
}

const appliesTo = ({ isDeleted, isSecure, path }: Cookie, url: URL): boolean =>
  !isDeleted && url.pathname.startsWith(path) && (!isSecure || url.protocol === 'https:');
