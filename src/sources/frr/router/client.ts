import type { Collector } from '../../../engine/source.ts';
import type { Transport } from '../../../protocols/vty/transport.ts';
import type { FrrConfig } from '../config.ts';
import type { FrrFacts } from '../facts.ts';
import { AdvertisedReader } from './advertised-reader.ts';
import { BgpReader } from './bgp-reader.ts';
import { RouteReader } from './route-reader.ts';
import { Router } from './router.ts';

export type RouterClient = ReturnType<typeof createRouterClient>;
export type FrrCollector = Collector<RouterClient, FrrFacts, FrrConfig>;

export function createRouterClient(
  name: string,
  transport: Transport,
  { neighborsPerCycle, now, prefixes }: { neighborsPerCycle: number; prefixes: readonly string[]; now: () => number },
) {
  const router = new Router(transport);
  return {
    name,
    router,
    bgp: new BgpReader(router, { neighborsPerCycle, now }),
    routes: new RouteReader(router, prefixes, now),
    advertised: new AdvertisedReader(router, now),
    /** Address families that were ever negotiated, as `VRF PEER ipv4/unicast`. Includes those in the state file. */
    exchangedFamilies: new Set<string>(),
    /** All dynamic peers (`bgp listen range`) seen so far, except upstream providers (role `transit`). */
    dynamicPeers: new Set<string>(),
  };
}
