import { lookup, Resolver } from 'node:dns/promises';
import { waitAtMost } from '../../engine/clock.ts';
import { errorCode, failWith } from './result.ts';

export type Resolve = (host: string, family: 0 | 4 | 6) => Promise<readonly string[]>;
type NameServers = Readonly<Record<'resolve4' | 'resolve6' | 'resolveNs', (name: string) => Promise<string[]>>>;

const getaddrinfo: Resolve = async (host, family) =>
  (await lookup(host, { family, all: true })).map(({ address }) => address);

const SLOW_MS = 500;
const isNotFound = (error: unknown): boolean => /^(ENOTFOUND|ENODATA)$/.test(errorCode(error));

/**
 * Resolves names as other programs of the host do. Node only runs two such lookups at a time and cannot cancel them, so
 * names that hang would block all others. A slow or failed name is therefore asked of the name servers directly.
 */
export function createResolver(
  lookUp = getaddrinfo,
  openServers = (): NameServers => new Resolver({ timeout: 1500, tries: 1 }),
): Resolve {
  const pending = new Map<string, ReturnType<Resolve>>();
  const failed = new Set<string>();
  return async (host, family) => {
    const key = `${family} ${host}`;
    const ask = () => askServers(openServers(), host, family);
    if (failed.has(key)) await ask().catch((error: unknown) => isNotFound(error) || Promise.reject(error));
    failed.delete(key);
    const system = pending.get(key) ?? lookUp(host, family).finally(() => pending.delete(key));
    pending.set(key, system);
    const answer = system.catch((error: unknown) => (isNotFound(error) ? Promise.reject(error) : void failed.add(key)));
    const fallBack = () =>
      Promise.any([system, ask()]).catch(({ errors }: AggregateError) => Promise.reject(errors[1]));
    return (await waitAtMost(answer, SLOW_MS)) ?? fallBack();
  };
}

/** @throws `ESERVFAIL` if the servers fail for this name, and `EAI_AGAIN` if they also fail for the root zone */
async function askServers(servers: NameServers, host: string, family: 0 | 4 | 6): ReturnType<Resolve> {
  const results = await Promise.allSettled([
    ...(family === 6 ? [] : [servers.resolve4(host)]),
    ...(family === 4 ? [] : [servers.resolve6(host)]),
  ]);
  const addresses = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []));
  if (addresses.length > 0) return addresses;
  if (results.every((result) => result.status === 'fulfilled' || isNotFound(result.reason)))
    return failWith('ENOTFOUND');
  return failWith((await servers.resolveNs('.').then(() => true, isNotFound)) ? 'ESERVFAIL' : 'EAI_AGAIN');
}
