import type { FaultTable, RecordedFault } from '../recorded-fault.ts';

const fault = (scenario: string, bad: string, alerts: readonly string[]): RecordedFault => ({
  alerts,
  scenario,
  good: 'frr-10.3/healthy.json',
  bad: `frr-10.3/${bad}`,
});

export const frrFaults: FaultTable = {
  recorded: [
    fault('transit-lost', 'transit-lost.json', ['BgpTransitLost', 'BfdSessionDown']),
    fault('bgp-gone', 'bgpd-disabled.json', ['BgpTransitGone']),
    fault('vrrp-conflict', 'two-masters.json', ['VrrpMasterCount']),
    fault('route-missing', 'withdrawn.json', ['PrefixUnreachable']),
  ],
  unrecorded: {
    BgpTransitWithoutRoutes: 'the demo does not play it; test/system/frr/exchange.test.ts causes it in real routers',
    BgpRoutesNotInstalled: 'the same',
    RouterNotForwarding: 'the same',
  },
};
