import { WebUrl } from '../protocols/http/web-url.ts';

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
  const parsed = text.includes('@') ? new WebUrl(text) : undefined;
  const authorization = parsed?.authorization?.();
  return { url: parsed && authorization ? parsed.href : text, authorization };
}
