import { basic } from '../protocols/http/authorization.ts';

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
