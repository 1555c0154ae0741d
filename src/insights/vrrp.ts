import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { countMasters } from '../model/routing/vrrp.ts';

const masters = gauge('frr_vrrp_masters', {
  help: 'Number of VRRP masters of a virtual address.',
  labels: ['vrid', 'afi', 'address'],
});

/** Combines all routers, because no single router can detect that there are two masters. */
export const vrrp = defineInsight({
  name: 'vrrp',
  help: 'Masters of each virtual address over all routers: 0 means no gateway, 2 a conflict.',
  metrics: [masters],
  derive({ emit, facts }) {
    for (const { address, afi, masters: routers, vrid } of countMasters(facts))
      emit(masters, { vrid: String(vrid), afi, address }, routers.length);
  },
});
