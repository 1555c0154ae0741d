import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { isWebUrl } from '../configure/integrations.ts';
import { splitAddress, stripBrackets } from '../listen-address.ts';
import type { Prompt } from './prompt.ts';
import type { Settings } from './render.ts';

const privateAddresses = new BlockList();
for (const [network, bits] of [
  ['10.0.0.0', 8],
  ['172.16.0.0', 12],
  ['192.168.0.0', 16],
  ['100.64.0.0', 10],
  ['169.254.0.0', 16],
] as const)
  privateAddresses.addSubnet(network, bits);

/** Bridges of containers, which other hosts do not reach. */
const localBridges = /^(docker|lxdbr|incusbr|virbr|lxdfan|br-[\da-f]{12}$)/;

/** The IPv4 addresses of this host, except those of local bridges. */
export const listOwnAddresses = (): readonly string[] =>
  Object.entries(networkInterfaces())
    .flatMap(([name, addresses = []]) => (localBridges.test(name) ? [] : addresses))
    .flatMap(({ address, family, internal }) => (family === 'IPv4' && !internal ? [address] : []));

/** A host with a public address gets loopback as the proposal, because the pages need no login. */
export function proposeUrl(port: number, addresses: readonly string[]): string {
  const isPrivate = addresses.every((address) => privateAddresses.check(address));
  return `http://${(isPrivate && addresses[0]) || '127.0.0.1'}:${port}`;
}

/** Asks for the base of the links in messages. @returns it, and the keys that make rackwatch answer there */
export async function askForOwnAddress(prompt: Prompt, listen: string, hosts: readonly string[]): Promise<Settings> {
  const { host: listenHost, port } = splitAddress(listen);
  const isOnLoopback = listenHost === '127.0.0.1';
  const proposal = proposeUrl(
    port,
    isIP(listenHost) === 4 && !/^(127|0)\./.test(listenHost) ? [listenHost] : listOwnAddresses(),
  );
  const answer = await prompt.ask('Address at which you open rackwatch, for the links in messages', proposal);
  const text = answer.includes('://') ? answer : `http://${answer}${/:\d+$/.test(answer) ? '' : `:${port}`}`;
  if (!isWebUrl(text)) {
    process.stdout.write('  Not an address such as http://HOST:PORT.\n');
    return askForOwnAddress(prompt, listen, hosts);
  }
  const url = new URL(text);
  const host = stripBrackets(url.hostname);
  // Any other scheme or port is that of a reverse proxy.
  const isDirect = url.protocol === 'http:' && Number(url.port) === port && !/^(localhost|127\..*)$/.test(host);
  const needsHostsEntry = isIP(host) === 0 && host.includes('.') && !hosts.includes(host);
  return {
    ...(isDirect && isOnLoopback && { listen: `${isIP(host) === 6 ? '[::]' : '0.0.0.0'}:${port}` }),
    ...(needsHostsEntry && { hosts: [...hosts, host] }),
    links: { rackwatch: `${url.origin}${url.pathname}`.replace(/\/+$/, '') },
  };
}
