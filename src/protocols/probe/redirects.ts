import type { IncomingMessage } from 'node:http';
import { createRequire } from 'node:module';
import type { CookieJar } from 'tough-cookie';
import type { HttpQuestion } from './http.ts';

export const MAX_REDIRECTS = 10;

const redirectStatuses = [301, 302, 303, 307, 308];

/** The target of a redirect, or `invalid` unless that is an HTTP URL. */
export function redirectOf({ headers, statusCode = 0 }: IncomingMessage, from: URL): URL | 'invalid' | undefined {
  if (!redirectStatuses.includes(statusCode) || !headers.location) return undefined;
  // Node returns one character per byte, which `URL` would encode as two.
  const location = headers.location.replaceAll(
    /[\x80-\xff]/g,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  if (!URL.canParse(location, from.href)) return 'invalid';
  const target = new URL(location, from);
  return /^https?:$/.test(target.protocol) ? target : 'invalid';
}

/** The requests of one attempt, with the cookies that they have received. All go to one host name. */
export class Visit {
  readonly #first: HttpQuestion;
  #jar: CookieJar | undefined;

  constructor(first: HttpQuestion) {
    this.#first = first;
  }

  /** The request to `url` that follows a redirect from `from`. */
  next(redirect: IncomingMessage, from: URL, url: URL): HttpQuestion {
    for (const line of redirect.headers['set-cookie']?.filter(isSendable) ?? []) {
      this.#jar ??= createJar();
      this.#jar.setCookieSync(line, from, { ignoreError: true });
    }
    const headers = mayGetSecrets(this.#first.url, url) ? { ...this.#first.headers } : {};
    const cookies = [this.#jar?.getCookieStringSync(url.href), headers['cookie']].filter(Boolean);
    if (cookies.length > 0) headers['cookie'] = cookies.join('; ');
    return { ...this.#first, url, headers };
  }
}

/** True for the same origin, and for its upgrade: from port 80 to 443, or on the same port. */
const mayGetSecrets = (configured: URL, target: URL): boolean =>
  target.host === configured.host && [configured.protocol, 'https:'].includes(target.protocol);

/** No request may contain a control character. */
const isSendable = (line: string): boolean => !/[^\t -~\x80-\xff]/.test(line);

/** The library needs 7 MB of memory, and most probes never get a cookie in a redirect. */
function createJar(): CookieJar {
  const { CookieJar }: typeof import('tough-cookie') = createRequire(import.meta.url)('tough-cookie');
  return new CookieJar(undefined, { allowSecureOnLocal: false });
}
