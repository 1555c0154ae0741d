import { getPublicSuffix } from 'tough-cookie';
import type { WebUrl } from '../../protocols/http/web-url.ts';

/** What its owner has registered, such as `example.co.uk`. Despite its name, the function returns that. */
const domainOf = ({ hostname }: URL): string =>
  getPublicSuffix(hostname, { allowSpecialUseDomain: true, ignoreError: true }) ?? hostname;

export const isSameDomain = (a: URL, b: URL): boolean => domainOf(a) === domainOf(b);

/**
 * The URL to probe for the target of a redirect. A query that the site has added, as for a login, only works for one
 * visit, so the probe goes without it.
 */
export function withoutSession(target: WebUrl, from: URL): URL {
  const { origin, pathname, search } = new URL(target.reveal());
  return new URL(origin + pathname.replace(/;.*/, '') + (search === from.search ? search : ''));
}
