import { emitKnown, gauge } from '../../../engine/metric.ts';
import { normalizePrefix } from '../../../protocols/address.ts';
import { afiOf } from '../../../protocols/vty/commands.ts';
import type { FrrCollector } from '../router/client.ts';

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
    // The route audit (src/model/routes/) calls `request` to set the prefixes that later cycles read.
    return { routes: { complete: [...completeFamilies], paths: routes, request: client.routes.request } };
  },
};
