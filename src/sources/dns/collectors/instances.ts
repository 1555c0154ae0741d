import { gauge } from '../../../engine/metric.ts';
import type { Collector } from '../../../engine/source.ts';
import type { DnsDiscovery } from '../discovery.ts';
import type { DnsFacts } from '../facts.ts';

const instanceCount = gauge('dns_instances', {
  help: 'Instances that match the configured rules and are not stopped.',
  labels: ['role'],
});

export const instances: Collector<DnsDiscovery, DnsFacts> = {
  name: 'instances',
  scope: 'discovery',
  help: 'Discovers servers in instances. Without this collector, only configured servers are monitored.',
  metrics: [instanceCount],
  async collect({ client, emit, memory, signal }) {
    const groups = await client.find(signal, memory);
    for (const role of new Set(groups.map((group) => group.role)))
      emit(instanceCount, { role }, client.specs.filter((spec) => spec.client.server.role === role).length);
    return {
      instanceCounts: new Map(groups.map(({ count, group }) => [group, count])),
      unmatchedRules: client.unmatchedRules,
    };
  },
};
