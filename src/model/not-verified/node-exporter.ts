import type { FactsView } from '../../engine/insight.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import type { NotVerified } from './item.ts';

/** The values of node_exporter that a member lacks. The faults that need them supply the subject. */
export function listMissingHostValues(facts: FactsView): readonly Omit<NotVerified, 'subject'>[] {
  const targets = facts.of(lxdFacts);
  const source = targets[0]?.source ?? lxdFacts.source;
  const members = targets.filter(({ target }) => target !== 'cluster' && target !== 'instances');
  const hosts = members.flatMap((member) => member.facts.hostStorage ?? []);
  const lacking = (collector: 'filesystem' | 'zfs') => ({
    source,
    input: `node-${collector}` as const,
    reason: 'the relayed metrics of node_exporter lack these values',
    remedy: `enable the collector \`${collector}\` of node_exporter, or upgrade it`,
  });
  const missing: Omit<NotVerified, 'subject'>[] = [];
  if (hosts.length < members.length)
    missing.push({
      source,
      input: 'node-exporter',
      reason: 'rackwatch gets no values of node_exporter; only IncusOS relays them',
      remedy:
        'install node_exporter on each server, for the job `node` of Prometheus. The alerts then work, but the pages cannot see that, so this line stays',
    });
  if (hosts.some(({ filesystems }) => filesystems.length === 0)) missing.push(lacking('filesystem'));
  if (hosts.some(({ zpools }) => zpools.length === 0)) missing.push(lacking('zfs'));
  return missing;
}
