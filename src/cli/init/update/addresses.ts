import { isIP, isIPv6 } from 'node:net';
import { bracketIPv6 } from '../../../engine/brackets.ts';
import { normalizeHost } from '../../../protocols/address.ts';
import { parseMonitor } from '../../../protocols/ceph/monitor/address.ts';
import type { Lookups } from '../lookups.ts';

/** A URL, or an OVSDB server such as `ssl:HOST:6641`: the scheme with the login, the host, and the port. */
const serverPattern = /^(https?:\/\/(?:[^/]*@)?|(?:tcp|ssl):(?:\/\/)?)(\[[^\]]+\]|[^:/?#]+)(?::(\d+))?/i;

/** The hosts in `HOST:PORT`, and in Ceph's `[v2:HOST:3300,v1:HOST:6789]`. */
const bareHostPattern = /(?<=^(?!\[?(?:v1|v2|any):)|(?:^\[?|,\s*)(?:v1|v2|any):)(?:\[[^\]]+\]|[\w.-]+)/g;

export interface Address {
  readonly host: string;
  /** A Ceph monitor can have two ports, one for each protocol version. */
  readonly ports: readonly number[];
}

/** Parses a valid value of the configuration. Undefined for a unix socket. */
export function parseAddress(text: string): Address | undefined {
  if (text.startsWith('unix:')) return undefined;
  const [, scheme = '', host, port] = serverPattern.exec(text.trim()) ?? [];
  if (host !== undefined)
    return { host: normalizeHost(host), ports: [Number(port ?? (/^https/i.test(scheme) ? 443 : 80))] };
  // A URL without a scheme is `HOST:PORT/PATH`.
  const addresses = parseMonitor(/^\[(v1|v2|any):/.test(text) ? text : text.replace(/\/.*/, ''));
  return { host: normalizeHost(addresses[0]?.host ?? ''), ports: addresses.map((address) => address.port) };
}

/** Keeps the scheme, the login, the ports and the path. */
export function withHost(text: string, host: string): string {
  const bracketed = bracketIPv6(host);
  if (serverPattern.test(text.trim()))
    return text
      .trim()
      .replace(serverPattern, (_, scheme, _host, port) => `${scheme}${bracketed}${port ? `:${port}` : ''}`);
  return isIPv6(text) || !text.includes(':') ? host : text.replaceAll(bareHostPattern, () => bracketed);
}

export async function acceptsConnections({ host, ports }: Address, lookups: Lookups): Promise<boolean> {
  return (await Promise.all(ports.map((port) => lookups.isListening(host, port)))).includes(true);
}

/** The host itself, and the addresses of a host name. */
export async function resolveHost(host: string, lookups: Lookups): Promise<readonly string[]> {
  return [host, ...(isIP(host) ? [] : await lookups.resolve(host))].map(normalizeHost);
}

/** Pairs the most similar texts, because renumbering usually keeps the start or the end of an address. */
export function pairSimilar<Old extends { readonly value: string }>(
  outdated: readonly Old[],
  replacements: readonly string[],
): ReadonlyMap<Old, string> {
  const all = outdated.flatMap((old) =>
    replacements.map((text) => ({ old, text, score: similarity(old.value, text) })),
  );
  const pairs = new Map<Old, string>();
  for (const { old, text } of all.sort((a, b) => b.score - a.score))
    if (!pairs.has(old) && ![...pairs.values()].includes(text)) pairs.set(old, text);
  return pairs;
}

function similarity(a: string, b: string): number {
  const shortest = Math.min(a.length, b.length);
  let start = 0;
  let end = 0;
  while (start < shortest && a[start] === b[start]) start++;
  while (end < shortest && a.at(-1 - end) === b.at(-1 - end)) end++;
  return start + end;
}
