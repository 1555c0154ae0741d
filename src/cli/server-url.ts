import { basic } from '../protocols/http/authorization.ts';
import { JsonApi } from '../protocols/prometheus/api.ts';

export interface ServerUrl {
  /** Without credentials, for requests and messages. */
  readonly url: string;
  /** Value of the Authorization header. */
  readonly authorization: string | undefined;
}

/**
 * Separates the optional user and password from a URL in the format of curl: `http://USER:PASSWORD@HOST:9090`.
 * @throws an error that does not quote the URL, because the URL can contain a password
 */
export function splitUrlCredentials(text: string): ServerUrl {
  if (!text.includes('@')) return { url: text, authorization: undefined };
  try {
    const { password, username } = new URL(text);
    if (username === '' && password === '') return { url: text, authorization: undefined };
    const [user = '', secret = ''] = [username, password].map(decodeURIComponent);
    return { url: text.replace(/\/\/[^/]*@/, '//'), authorization: basic(user, secret) };
  } catch {
    throw new Error('encode special characters in the user and password of an address: %2F for /, %25 for %');
  }
}

/** A client of the running rackwatch at the address of `--url`. */
export function openRackwatchApi(address: string): JsonApi {
  const { authorization, url } = splitUrlCredentials(address);
  if (!URL.canParse(url) || !/^https?:/.test(url))
    throw new Error(`--url ${url}: not an address like http://HOST:PORT`);
  return new JsonApi({ url, authorization: authorization === undefined ? undefined : () => authorization });
}
