import { bracketIPv6, stripBrackets } from '../../engine/brackets.ts';
import { lacksSmart } from '../../protocols/node-exporter/smart/readings.ts';
import type { FoundLxd } from './discover-lxd.ts';
import type { Lookups } from './lookups.ts';

export const NODE_PORT = 9100;

export interface FoundNode {
  readonly member: string;
  readonly url: string;
}

/**
 * Looks for node_exporter at the address of each member. IncusOS relays its own.
 * @param endpoint a standalone server is where this host has reached it, whatever it listens on
 */
export async function discoverNodes(lxd: FoundLxd, endpoint: string, lookups: Lookups): Promise<readonly FoundNode[]> {
  if (lxd.platform === 'IncusOS') return [];
  const ownHost = endpoint.startsWith('unix:') ? '127.0.0.1' : stripBrackets(new URL(endpoint).hostname);
  const found = lxd.members.map(async ({ host, name: member }) => {
    const address = lxd.clustered ? host : ownHost;
    const url = address && `http://${bracketIPv6(address)}:${NODE_PORT}`;
    return url && (await lookups.hasNodeExporter(url)) ? { member, url } : undefined;
  });
  return (await Promise.all(found)).filter((node) => node !== undefined);
}

/** The members whose node_exporter has no SMART data, unless all their disks are virtual. */
export async function listMembersWithoutSmart(
  nodes: readonly FoundNode[],
  readMetrics: (url: string) => Promise<string | undefined>,
): Promise<readonly string[]> {
  const pages = await Promise.all(nodes.map(({ url }) => readMetrics(url)));
  return nodes.filter((_, index) => pages[index] && lacksSmart(Buffer.from(pages[index]))).map(({ member }) => member);
}
