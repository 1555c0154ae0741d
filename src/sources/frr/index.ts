import { defineSource } from '../../engine/source.ts';
import { bfd } from './collectors/bfd.ts';
import { bgp } from './collectors/bgp.ts';
import { daemons } from './collectors/daemons.ts';
import { forwarding } from './collectors/forwarding.ts';
import { neighbors } from './collectors/neighbors.ts';
import { ospf } from './collectors/ospf.ts';
import { pim } from './collectors/pim.ts';
import { prefixes } from './collectors/prefixes.ts';
import { routes } from './collectors/routes.ts';
import { rpki } from './collectors/rpki.ts';
import { vrrp } from './collectors/vrrp.ts';
import { frrConfig } from './config.ts';
import type { FrrFacts } from './facts.ts';
import { createRouterClient, type RouterClient } from './router/client.ts';
import { openTransport, RouterClusters } from './router/open.ts';

export const frr = defineSource<typeof frrConfig, RouterClient, FrrFacts>({
  name: 'frr',
  profile: {
    title: 'router',
    healthyTexts: { routing: 'All routing sessions are established.' },
    unreachableAlert: () => 'FrrRouterSilent',
    dashboards: { router: 'rackwatch-routing', 'virtual-router': 'rackwatch-routing', session: 'rackwatch-routing' },
  },
  configSchema: frrConfig,
  open({ lxd, neighbors_per_cycle: neighborsPerCycle, routers, ...config }, { clock }) {
    const options = { neighborsPerCycle, prefixes: config.prefixes, now: () => clock.monotonic() };
    const clusters = new RouterClusters();
    const targets = routers.map((router) => ({
      name: router.name,
      client: createRouterClient(router.name, openTransport(router, lxd, clusters), options),
    }));
    return {
      targets: () => targets,
      close: async () => {
        await Promise.all(targets.map(({ client }) => client.router.close()));
        await clusters.close();
      },
    };
  },
  describe: async ({ client: { router }, signal }) => ({
    version: (await router.readBuild(router.mainDaemon, signal)).name,
  }),
  collectors: [daemons, bgp, neighbors, prefixes, routes, forwarding, vrrp, bfd, ospf, pim, rpki],
});
