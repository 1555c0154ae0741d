import { basic } from '../protocols/http/authorization.ts';

export interface ServerUrl {
  /** Without credentials, for requests and messages. */
  readonly url: string;
  /** Value of the header Authorization. */
  readonly authorization: string | undefined;
}

/**
 * Splits an address that can contain a user and a password, as for curl: `http://USER:PASSWORD@HOST:9090`.
 * @throws an error that does not quote the address, because the address can contain a password
 */
export function splitUrl(text: string): ServerUrl {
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
