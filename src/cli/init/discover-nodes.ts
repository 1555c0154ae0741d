import { bracketIPv6 } from '../../engine/brackets.ts';
import { lacksSmart } from '../../protocols/node-exporter/smart/readings.ts';
import type { FoundLxd } from './discover-lxd.ts';
import type { Lookups } from './lookups.ts';
import { listMemberHosts } from './member-hosts.ts';

export const NODE_PORT = 9100;

export interface FoundNode {
  readonly member: string;
  readonly url: string;
}

/** Looks for node_exporter at the addresses of each member. IncusOS relays its own. */
export async function discoverNodes(lxd: FoundLxd, endpoint: string, lookups: Lookups): Promise<readonly FoundNode[]> {
  if (lxd.platform === 'IncusOS') return [];
  const found = [...listMemberHosts(lxd, endpoint)].map(async ([member, hosts]) => {
    const urls = hosts.map((host) => `http://${bracketIPv6(host)}:${NODE_PORT}`);
    for (const candidates of [urls.slice(0, 1), urls.slice(1)]) {
      const answers = await Promise.all(candidates.map((url) => lookups.hasNodeExporter(url)));
      const url = candidates[answers.indexOf(true)];
      if (url) return { member, url };
    }
    return undefined;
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
