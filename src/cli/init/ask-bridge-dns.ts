import { isIP } from 'node:net';
import { describeError } from '../../engine/errors.ts';
import { canonicalAddress, contains, parsePrefix } from '../../model/routing/prefix.ts';
import { gatewayNameOf, readDnsSettings } from '../../protocols/lxd/bridge-dns.ts';
import type { Network, NetworkState } from '../../protocols/lxd/network-api.ts';
import { groupsOf } from '../../sources/dns/config.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import type { Search } from './discover.ts';
import type { FoundLxd } from './discover-lxd.ts';
import type { Lookups } from './lookups.ts';
import { connectTo } from './lxd-access.ts';
import { Progress, type Read } from './progress.ts';
import type { Prompt } from './prompt.ts';
import type { BridgeResolver, Discovery } from './render.ts';

/** Offers a check for each managed bridge on which this host has an address. @returns the groups for `sources.dns.resolvers` */
export async function offerBridgeDns(
  discovery: Discovery,
  { lookups, old }: Search,
  prompt: Prompt,
): Promise<readonly BridgeResolver[]> {
  const known = groupsOf('', old.dns?.resolvers).flatMap(({ servers }) => servers);
  const added: BridgeResolver[] = [];
  for (const resolver of await findOwnBridges(discovery, lookups)) {
    const [[query], [{ address, name }]] = [resolver.names, resolver.servers];
    if (known.some((server) => server.name === name || canonicalAddress(server.address) === address)) continue;
    const question = `Monitor the DNS server that instances on the ${printable(name)} network use?`;
    if (!(await prompt.recommend(question, 'Yes (--yes).'))) continue;
    const problem = await lookups
      .askResolver(address, query)
      .then((hasRecord) => (hasRecord ? undefined : `it cannot resolve ${query}`), describeError);
    if (!problem) added.push(resolver);
    const isHidden = discovery.lxd.bridges.some(
      (one) => one.name === name && Object.keys(one.config ?? {}).length === 0,
    );
    const remedy = isHidden
      ? `rackwatch does not have permission to read dns.domain. If you have changed that setting, add ${JSON.stringify({ ...resolver, names: ['_gateway.DOMAIN'] })} to sources.dns.resolvers`
      : 'When it works, run init again';
    const result = problem ? `was not added: ${problem}. ${remedy}` : `resolves ${query}`;
    print(printable(`${problem ? '!' : '✓'} The DNS server for ${name} at ${address} ${result}.`));
  }
  return added;
}

async function findOwnBridges({ access, lxd }: Discovery, lookups: Lookups): Promise<readonly BridgeResolver[]> {
  if (lxd.bridges.length === 0) return [];
  const member = await findOwnMember(lxd, lookups);
  const cluster = connectTo(access);
  const describe = async (bridge: Network, read: Read): Promise<readonly BridgeResolver[]> => {
    const query = gatewayNameOf(readDnsSettings(bridge.config ?? {}), lxd.server);
    const address = query && (await findReachedAddress(await readPrefixes(bridge, member, read), lookups));
    return query && address
      ? [{ names: [query], servers: [{ name: bridge.name, address, ...(member && { member }) }] }]
      : [];
  };
  try {
    const work = (read: Read) => Promise.all(lxd.bridges.map((bridge) => describe(bridge, read)));
    return (await new Progress().step('networks', cluster, work)).flat();
  } finally {
    await cluster.close();
  }
}

/** Undefined for a standalone server, and if this host is an instance, which can move. */
async function findOwnMember({ clustered, members }: FoundLxd, lookups: Lookups): Promise<string | undefined> {
  for (const { host = '', name } of clustered ? members : []) {
    const addresses = isIP(host) ? [host] : host ? await lookups.resolve(host) : [];
    for (const address of addresses) if ((await lookups.sourceAddressFor(address)) === address) return name;
  }
  return undefined;
}

/** The state has the addresses if the settings are hidden, and for a fan bridge, where they differ on each member. */
async function readPrefixes({ config, name }: Network, target: string | undefined, read: Read) {
  const configured = [config?.['ipv4.address'], config?.['ipv6.address']].filter((text) => text?.includes('/'));
  if (configured.length > 0) return configured as string[];
  const state = await read<NetworkState>(`/1.0/networks/${encodeURIComponent(name)}/state`, target ? { target } : {});
  return (state?.addresses ?? [])
    .filter(({ scope }) => scope === 'global')
    .map(({ address, netmask }) => `${address}/${netmask}`);
}

/** The first address of a bridge that this host reaches from within its subnet: as the server, or as an instance. */
async function findReachedAddress(prefixes: readonly string[], lookups: Lookups): Promise<string | undefined> {
  for (const prefix of prefixes) {
    const address = canonicalAddress(prefix.replace(/\/.*/, ''));
    const source = address && (await lookups.sourceAddressFor(address));
    if (source && contains(parsePrefix(prefix), parsePrefix(source))) return address;
  }
  return undefined;
}
