import { codeOf } from '../../../engine/errors.ts';
import { textIn } from '../../../protocols/json.ts';
import { type Afi, showRoute } from '../../../protocols/vty/commands.ts';
import { readList, readObject } from '../../../protocols/vty/json.ts';
import { defaultRoutes } from '../facts.ts';
import type { Router } from './router.ts';

/** zebra calls a route `kernel` if another program has added it, such as netplan or a DHCP client. */
export const isStaticProtocol = (protocol: string | undefined): boolean =>
  protocol === 'static' || protocol === 'kernel';

/** Whether zebra has selected a static default route. False if a wrapper of vtysh refuses the command. */
export function readStaticDefault(router: Router, afi: Afi, signal: AbortSignal): Promise<boolean> {
  const prefix = defaultRoutes[afi];
  return router.readCached('zebra', `${afi} default route`, signal, async () => {
    try {
      const routes = readObject(await router.readJson(showRoute(prefix), signal), 'the routes');
      return readList(routes[prefix] ?? [], 'the default routes').some(isUsableStaticRoute);
    } catch (error) {
      if (['unavailable', 'unsupported'].includes(codeOf(error))) return false;
      throw error;
    }
  });
}

function isUsableStaticRoute(json: unknown): boolean {
  const route = readObject(json, 'the default route');
  if (!isStaticProtocol(textIn(route, 'protocol')) || route['selected'] !== true) return false;
  const nexthops = readList(route['nexthops'], 'nexthops').map((nexthop) => readObject(nexthop, 'the next hop'));
  // `unreachable` also marks a blackhole, which routers have so that they can originate a default route.
  return nexthops.some((nexthop) => nexthop['fib'] === true && nexthop['unreachable'] !== true);
}
