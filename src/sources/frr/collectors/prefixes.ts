import { emitKnown, gauge } from '../../../engine/metric.ts';
import { normalizePrefix } from '../../../protocols/address.ts';
import { afiOf, showBgpPrefix } from '../../../protocols/vty/commands.ts';
import { parseReceivers } from '../router/bgp-routes.ts';
import type { FrrCollector, RouterClient } from '../router/client.ts';

const paths = gauge('frr_bgp_prefix_paths', {
  labels: ['router', 'prefix'],
  help: 'Valid paths to a configured prefix in the default BGP instance.',
});

export const prefixes: FrrCollector = {
  name: 'prefixes',
  help: 'Paths to configured prefixes, and to prefixes that the route audit checks. Large tables are never read completely.',
  metrics: [paths],
  async collect({ client, config, signal, emit }) {
    if (!(await client.router.isEnabled('bgpd', signal))) return undefined;
    const { complete: completeFamilies, routes } = await client.routes.read(await client.bgp.readView(signal), signal);
    for (const prefix of config.prefixes) {
      // A prefix without an entry has no paths if the whole table was read. Otherwise its paths are unknown.
      const prefixPaths = routes.get(normalizePrefix(prefix)) ?? (completeFamilies.has(afiOf(prefix)) ? [] : undefined);
      emitKnown(emit, paths, { router: client.name, prefix }, prefixPaths?.filter(({ valid }) => valid).length);
    }
    const present = config.prefixes
      .map(normalizePrefix)
      .filter((prefix) => routes.get(prefix)?.some(({ valid }) => valid));
    const advertisedTo = new Map(
      await Promise.all(present.map(async (prefix) => [prefix, await readReceivers(client, prefix, signal)] as const)),
    );
    // The route audit (src/model/routes/) calls `request` to set the prefixes that later cycles read.
    return { advertisedTo, routes: { complete: [...completeFamilies], paths: routes, request: client.routes.request } };
  },
};

const readReceivers = ({ router }: RouterClient, prefix: string, signal: AbortSignal) =>
  router.readCached('bgpd', `receivers of ${prefix}`, signal, async () =>
    parseReceivers(await router.readJson(showBgpPrefix(prefix), signal)),
  );
