import type { FactsView } from '../../../engine/insight.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { INSTALL_NODE_EXPORTER, nodeFacts } from '../../../sources/node/facts.ts';
import { isUnknownList, knownList } from '../../known-list.ts';
import { hostMemories } from '../../members/host-memory.ts';
import {
  answeringNodes,
  currentNodeFacts,
  hasNodeExporter,
  isStranger,
  isSystemDisk,
  zpoolOf,
} from '../../members/hosts.ts';
import type { NotVerified } from './item.ts';
import { nameServers } from './servers.ts';

/** If `subject` is absent, it is taken from the faults that need the input. */
type MissingValue = Omit<NotVerified, 'subject'> & { readonly subject?: string };

const lacking = (collector: 'cpu' | 'filesystem' | 'zfs'): MissingValue => ({
  source: nodeFacts.source,
  input: `node-${collector}`,
  reason: 'node_exporter does not report these values',
  remedy: `enable the collector \`${collector}\` of node_exporter, or upgrade it`,
});

const ext4Errors: MissingValue = {
  source: nodeFacts.source,
  input: 'node-read-only',
  subject: 'a system disk with ext4 that turns read-only after an error',
  reason: 'this node_exporter or kernel may still report it as writable',
  remedy: 'upgrade to node_exporter 1.12 and Linux 6.15 or later',
};

/** Releases 1.9 to 1.11 miss the options of the superblock (prometheus/node_exporter#3157, #3659). */
const btrfsErrors: MissingValue = {
  ...ext4Errors,
  subject: 'a system disk with btrfs that turns read-only after an error',
  remedy: 'upgrade to node_exporter 1.12 or later',
};

/** The values of node_exporter that a member lacks. */
export function listMissingHostValues(facts: FactsView): readonly MissingValue[] {
  const unread = facts
    .of(lxdFacts)
    .map(({ target }) => target)
    .filter((target) => target !== 'cluster' && target !== 'instances' && !hasNodeExporter(facts, target));
  const unmatchedTarget = facts.reachability(nodeFacts).find(({ target }) => isStranger(facts, target));
  const missing = new Set<MissingValue>();
  const remedy = unmatchedTarget
    ? `correct \`member: ${unmatchedTarget.target}\` in \`sources.node\`: no server has this name`
    : `install node_exporter (\`${INSTALL_NODE_EXPORTER}\`), and run \`rackwatch init\` again`;
  if (unread.length > 0) {
    const reason = `rackwatch reads no node_exporter on ${nameServers(unread)}`;
    missing.add({ source: nodeFacts.source, input: 'node-exporter', reason, remedy });
  }
  const hosts = answeringNodes(facts).map((node) => node.facts);
  if (hosts.some(({ hostCpu }) => !hostCpu)) missing.add(lacking('cpu'));
  if (hosts.some(({ hostFilesystems }) => !hostFilesystems?.some(isSystemDisk))) missing.add(lacking('filesystem'));
  // Only reported while LXD or Incus answers, because only it knows whether the host should have a ZFS pool.
  if (facts.of(lxdFacts).some(({ up }) => up) && hosts.some(({ zpools }) => !zpools?.length))
    missing.add(lacking('zfs'));
  for (const { hostFilesystems = [], missesBtrfsErrors, missesExt4Errors } of hosts) {
    const types = hostFilesystems.filter(isSystemDisk).map(({ fstype }) => fstype);
    if (missesExt4Errors && types.includes('ext4')) missing.add(ext4Errors);
    if (missesBtrfsErrors && types.includes('btrfs')) missing.add(btrfsErrors);
  }
  return [...missing, ...listUpperBounds(facts, remedy), ...listUnmeasuredZpools(facts)];
}

/** The server reports the space of a ZFS pool that is a storage pool. In a cluster, only their names can be compared. */
function listUnmeasuredZpools(facts: FactsView): readonly MissingValue[] {
  if (isUnknownList(facts, lxdFacts, 'pools')) return [];
  const storagePools = (knownList(facts, lxdFacts, 'pools') ?? []).filter(({ driver }) => driver === 'zfs');
  const measured = storagePools.filter(({ isDataset }) => !isDataset).map(({ name, zpool = name }) => zpool);
  const names = answeringNodes(facts).flatMap(({ facts: { hostFilesystems = [], zpools = [] } }) => [
    ...zpools.map(({ name }) => name),
    ...hostFilesystems.flatMap((disk) => zpoolOf(disk) ?? []),
  ]);
  const unmeasured = [...new Set(names)].filter((name) => !measured.includes(name)).sort();
  if (unmeasured.length === 0) return [];
  return [
    {
      source: nodeFacts.source,
      input: 'zpool-space',
      subject: `the space of the ZFS ${unmeasured.length === 1 ? 'pool' : 'pools'} ${unmeasured.join(', ')}`,
      reason: 'node_exporter only reports datasets, which can look empty in a nearly full pool',
      remedy: 'watch `zpool list`, which the pages cannot see',
    },
  ];
}

/** @param withoutExporter the remedy for a server without node_exporter */
function listUpperBounds(facts: FactsView, withoutExporter: string): readonly MissingValue[] {
  const remedyOf = (member: string) => {
    if (!hasNodeExporter(facts, member)) return withoutExporter;
    return currentNodeFacts(facts, member).hostMemory
      ? lacking('zfs').remedy
      : 'make sure that node_exporter answers, with its collectors `meminfo` and `zfs`';
  };
  const members = [...hostMemories(facts).values()].filter((memory) => memory.isUpperBound).map(({ member }) => member);
  return [...Map.groupBy(members, remedyOf)].map(([remedy, same]) => ({
    source: nodeFacts.source,
    input: 'host-memory',
    subject: `the used memory of ${nameServers(same)}`,
    reason: 'the used memory includes a cache of ZFS of unknown size',
    remedy,
  }));
}
