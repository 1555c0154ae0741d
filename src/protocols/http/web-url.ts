import { unescape as percentDecode } from 'node:querystring';
import { Secret } from '../secret.ts';
import { basic } from './authorization.ts';

/** An HTTP URL from the operator. Its login and its query can be secret, so it prints without them. */
export class WebUrl {
  /** Without login, query and fragment: for pages, links, logs, errors and files that all users can read. */
  readonly href: string;
  readonly origin: string;
  readonly path: string;
  /** Without the question mark. */
  readonly query: Secret | undefined;
  /** Returns the Authorization header for the login. Undefined if the URL has none. */
  readonly authorization: (() => string) | undefined;
  readonly #text: string;

  /** @throws an error that does not quote the text */
  constructor(text: string) {
    if (!WebUrl.canParse(text)) throw new Error(describeInvalidUrl(text));
    const { hash, origin, password, pathname, search, username } = new URL(text);
    const hasLogin = username !== '' || password !== '';
    this.#text = text;
    // Other URLs keep their spelling, on which the digests in the state file depend.
    this.href = hasLogin || search || hash ? origin + pathname.replace(/^\/$/, '') : text;
    this.origin = origin;
    this.path = pathname;
    this.query = search === '' ? undefined : new Secret(() => search.slice(1));
    this.authorization = hasLogin ? () => basic(percentDecode(username), percentDecode(password)) : undefined;
  }

  static canParse(text: string): boolean {
    return /^https?:/i.test(text) && URL.canParse(text) && !hasSplitPassword(text);
  }

  get hasSecret(): boolean {
    return this.href !== this.#text;
  }

  /** The whole URL. Only for requests, and for files that are protected like secrets. */
  reveal(): string {
    return this.#text;
  }

  toString(): string {
    return this.href;
  }

  toJSON(): string {
    return this.href;
  }
}

/** `http://me:12/34@host` is a valid URL with the host `me`, the port 12, and the rest of the password in its path. */
const hasSplitPassword = (text: string): boolean =>
  /^\w+:\/\/[^/?#]*:[^/?#]*[/?#].*@/.test(text.replace(/\?[\w.-]+=.*/, '').replaceAll('/@', '/'));

export const describeInvalidUrl = (text: string, example = 'http://127.0.0.1:9090'): string =>
  hasSplitPassword(text)
    ? 'encode special characters in the user and password of an address: %2F for /, %3F for ?, %23 for #, %40 for @'
    : `not a URL such as ${example}`;
