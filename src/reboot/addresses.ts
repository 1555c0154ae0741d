import { isIP } from 'node:net';
import type { Api } from './api.ts';
import { SHORT_MS } from './attempts.ts';
import { readServer } from './cluster.ts';
import type { Host } from './host.ts';

/** The name or the IP address in a URL, in its canonical form. */
export const hostOf = (url: string): string => (URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '');

/** The IP addresses of the host of a URL. Empty if its name is unknown. */
export async function addressesOf(host: Host, url: string): Promise<readonly string[]> {
  const name = hostOf(url);
  if (isIP(name)) return [name];
  const { stdout } = await host.run(['getent', 'ahosts', '--', name], SHORT_MS);
  return stdout.split(/\s+/).filter((word) => isIP(word));
}

/** The IP addresses at which the API of a member listens. */
export async function listDaemonAddresses(api: Api, member: string): Promise<readonly string[]> {
  const { addresses } = (await readServer(api, member)).environment;
  return (addresses ?? []).map((endpoint) => hostOf(`https://${endpoint}`)).filter((one) => isIP(one));
}
