import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { listBridgePools } from '../model/network/bridges.ts';

const labels = ['project', 'network', 'member'] as const;

const totalAddresses = gauge('rackwatch_bridge_addresses', {
  help: 'IPv4 addresses that the DHCP server of a bridge can assign.',
  labels,
});
const freeAddresses = gauge('rackwatch_bridge_addresses_free', {
  help: 'IPv4 addresses in the DHCP ranges of a bridge that no running instance on the member uses.',
  labels,
});

export const bridges = defineInsight({
  name: 'bridges',
  help: 'Free IPv4 addresses of the bridges.',
  metrics: [totalAddresses, freeAddresses],
  derive({ facts, emit }) {
    for (const { free, size, ...bridge } of listBridgePools(facts)) {
      emit(totalAddresses, bridge, size);
      emit(freeAddresses, bridge, free);
    }
  },
});
