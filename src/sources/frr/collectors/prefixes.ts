import { emitKnown, gauge } from '../../../engine/metric.ts';
import { normalizePrefix } from '../../../protocols/address.ts';
import { afiOf, showBgpPrefix } from '../../../protocols/vty/commands.ts';
import { parseReceivers } from '../router/bgp-routes.ts';
import type { FrrCollector, RouterClient } from '../router/client.ts';
import { readAdvertisements } from './advertisements.ts';

const paths = gauge('frr_bgp_prefix_paths', {
  labels: ['router', 'prefix'],
  help: 'Valid paths to a configured prefix in the default BGP instance.',
});

export const prefixes: FrrCollector = {
  name: 'prefixes',
  help: 'Paths to configured prefixes and to those that the route audit checks, and the prefixes that providers get. Large tables are never read completely.',
  metrics: [paths],
  async collect({ client, config, signal, emit, reportUnread }) {
    if (!(await client.router.isEnabled('bgpd', signal))) return undefined;
    const { complete: completeFamilies, routes } = await client.routes.read(await client.bgp.readView(signal), signal);
    // A prefix without an entry has no paths if the whole table was read. Otherwise its paths are unknown.
    const countPaths = (prefix: string) =>
      (routes.get(normalizePrefix(prefix)) ?? (completeFamilies.has(afiOf(prefix)) ? [] : undefined))?.filter(
        ({ valid }) => valid,
      ).length;
    for (const prefix of config.prefixes) emitKnown(emit, paths, { router: client.name, prefix }, countPaths(prefix));
    const known = config.prefixes.map(normalizePrefix).filter((prefix) => countPaths(prefix) !== undefined);
    const advertisedTo = new Map(
      await Promise.all(
        known.map(
          async (prefix) => [prefix, countPaths(prefix) ? await readReceivers(client, prefix, signal) : []] as const,
        ),
      ),
    );
    const advertisements = await readAdvertisements(client, config, routes, signal);
    for (const { afi, peer, prefixes: sent, vrf } of advertisements)
      if (!sent) reportUnread(`${afi} routes to ${peer} in ${vrf}`, []);
    // The route audit (src/model/routing/) calls `request` to set the prefixes that later cycles read.
    return {
      advertisedTo,
      advertisements,
      routes: { complete: [...completeFamilies], paths: routes, request: client.routes.request },
    };
  },
};

const readReceivers = ({ router }: RouterClient, prefix: string, signal: AbortSignal) =>
  router.readCached('bgpd', `receivers of ${prefix}`, signal, async () =>
    parseReceivers(await router.readJson(showBgpPrefix(prefix), signal)),
  );
