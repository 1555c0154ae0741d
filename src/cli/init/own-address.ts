import { isIP, isIPv4 } from 'node:net';
import type { Config } from '../../config/schema.ts';
import { bracketIPv6, stripBrackets } from '../../engine/brackets.ts';
import { inRanges, LINK_LOCAL_RANGES, PRIVATE_RANGES } from '../../model/routing/address-ranges.ts';
import { isWebUrl } from '../configure/integrations.ts';
import { reaches } from '../configure/links.ts';
import { DEFAULT_LISTEN, isLoopback, isWildcard, splitAddress } from '../listen-address.ts';
import { findOwnCertificate } from '../own-certificate.ts';
import type { Lookups } from './lookups.ts';
import type { Prompt } from './prompt.ts';
import type { Settings } from './render.ts';

const isPrivate = inRanges([...PRIVATE_RANGES, ...LINK_LOCAL_RANGES]);

/** Never a public address, because the password would cross the internet without TLS. */
const proposeHost = (lookups: Lookups): string =>
  lookups.listOwnAddresses().find((address) => isIPv4(address) && isPrivate(address)) ?? '127.0.0.1';

/** The keys for `--listen`. Links need an address that other hosts can open, which a wildcard is not. */
export function useAddress(listen: string, lookups: Lookups, old: Config | undefined): Settings {
  const { host, port } = splitAddress(listen);
  const linkHost = isWildcard(host) ? proposeHost(lookups) : host;
  const scheme = findOwnCertificate(old?.web_config_file).pin ? 'https' : 'http';
  const links = { rackwatch: `${scheme}://${bracketIPv6(linkHost)}:${port}` };
  const oldLink = old?.links.rackwatch;
  // Any other link is that of a reverse proxy, or still works.
  const isOutdated = !oldLink || (reaches(oldLink.href, old.listen) && !reaches(oldLink.href, listen));
  return { listen, ...allowHost(linkHost, old), ...(isOutdated && { links }) };
}

function allowHost(host: string, old: Config | undefined): Settings {
  const hosts = old?.hosts ?? [];
  return isIP(host) === 0 && host.includes('.') && !hosts.includes(host) ? { hosts: [...hosts, host] } : {};
}

/** Asks for the base of the links in messages. @returns it, and the keys that make rackwatch answer there */
export async function askForOwnAddress(prompt: Prompt, lookups: Lookups, old: Config | undefined): Promise<Settings> {
  const { host: listenHost, port } = splitAddress(old?.listen ?? DEFAULT_LISTEN);
  // A Prometheus may already scrape the address of an existing configuration, so the default keeps it.
  const proposal = old && !isWildcard(listenHost) ? bracketIPv6(listenHost) : proposeHost(lookups);
  const url = await askForUrl(prompt, proposal, port);
  const host = stripBrackets(url.hostname);
  // Any other scheme or port is that of a reverse proxy.
  const isDirect = url.protocol === 'http:' && Number(url.port) === port && !isLoopback(host);
  const address = isDirect && isLoopback(listenHost) ? await chooseAddress(host, prompt, lookups) : undefined;
  return {
    ...(address && !isLoopback(address) && { listen: `${bracketIPv6(address)}:${port}` }),
    ...allowHost(host, old),
    links: { rackwatch: `${url.origin}${url.pathname}`.replace(/\/+$/, '') },
  };
}

async function askForUrl(prompt: Prompt, proposal: string, port: number): Promise<URL> {
  for (;;) {
    const question = 'Address of the rackwatch web UI, for links in notifications';
    const answer = await prompt.ask(question, `http://${proposal}:${port}`);
    const host = isIP(answer) === 6 ? `[${answer}]` : answer;
    const text = host.includes('://') ? host : `http://${host}${/:\d+$/.test(host) ? '' : `:${port}`}`;
    if (isWebUrl(text)) return new URL(text);
    process.stdout.write('  Enter an address such as http://HOST:PORT.\n');
  }
}

/** The address of this host that `host` stands for. Behind NAT, or without a DNS record, only the user knows it. */
async function chooseAddress(host: string, prompt: Prompt, lookups: Lookups): Promise<string> {
  const candidates = isIP(host) === 0 ? await lookups.resolve(host) : [host];
  const own = lookups.listOwnAddresses().find((address) => candidates.includes(address));
  if (own) return own;
  for (;;) {
    const question = `  Local IP address to listen on for ${host}, or 0.0.0.0 for all`;
    const answer = stripBrackets(await prompt.ask(question, proposeHost(lookups)));
    if (isIP(answer) !== 0) return answer;
    process.stdout.write('  Not an IP address.\n');
  }
}
