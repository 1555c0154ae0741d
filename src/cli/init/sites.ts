import { isIP } from 'node:net';
import { bracketIPv6 } from '../../engine/brackets.ts';
import { WebUrl } from '../../protocols/http/web-url.ts';
import { MAX_PROBES } from '../../sources/probes/facts.ts';

/** The URLs at which a site may be. A bare name has one with HTTPS, and then one with HTTP. */
export type Site = readonly [URL, ...URL[]];

/** @param texts each with one or more sites, separated by spaces or commas. @throws for anything else */
export function parseSites(texts: readonly string[]): readonly Site[] {
  // A comma in a path or a query belongs to its URL.
  const words = texts.flatMap((text) => text.split(/[,;]?\s+|(?<!\/[^/\s]+\/\S*)[,;]|[,;](?=https?:\/\/)/));
  const sites = words.filter((word) => word !== '');
  if (sites.length > MAX_PROBES) throw new Error(`rackwatch can check at most ${MAX_PROBES} sites`);
  return sites.map(parseSite);
}

function parseSite(text: string): Site {
  // The error must not repeat a password.
  if (/^[^?#]*@/.test(text.replaceAll('/@', '/')))
    throw new Error(
      'a site must not contain a login: add it without one, and then set `user` and `password_file` for its probe',
    );
  const schemes = text.includes('://') ? [''] : ['https://', 'http://'];
  const [first = '', second] = schemes.map((scheme) => scheme + (isIP(text) ? bracketIPv6(text) : text));
  if (!isSite(first))
    throw new Error(`${text.replace(/\?.*/, '')} is not a website such as www.example.net or https://example.net/shop`);
  return second === undefined ? [new URL(first)] : [new URL(first), new URL(second)];
}

function isSite(text: string): boolean {
  if (!WebUrl.canParse(text)) return false;
  const { hostname, port } = new URL(text);
  return port !== '0' && /^(\[.+\]|[\w-]+(\.[\w-]+)*\.?)$/.test(hostname);
}
