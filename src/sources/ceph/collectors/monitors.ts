import type { Memory } from '../../../engine/memory.ts';
import { emitKnown, gauge } from '../../../engine/metric.ts';
import { formatAddress } from '../../../protocols/ceph/monitor/address.ts';
import type { Reading } from '../client.ts';
import { memberOf } from '../config.ts';
import { reportedHost } from '../monitor-data/native-daemons.ts';
import { joinMonitors } from '../monitor-join.ts';
import { type CephCollector, isHealthKnown } from './collector.ts';

const monReachable = gauge('rackwatch_ceph_mon_reachable', {
  help: '1 if rackwatch can connect to the monitor on any of its addresses.',
  labels: ['mon', 'member'],
});
const addressReachable = gauge('rackwatch_ceph_mon_address_reachable', {
  help: '1 if the monitor answers with the Ceph protocol banner on this address, 0 if not.',
  labels: ['mon', 'member', 'address'],
});
const monInQuorum = gauge('rackwatch_ceph_mon_in_quorum', {
  help: '1 if the monitor is in the quorum.',
  labels: ['mon', 'member'],
});
const monitorCount = gauge('rackwatch_ceph_mons', { help: 'Number of monitors that the cluster reports.' });
const quorumSize = gauge('rackwatch_ceph_mons_in_quorum', { help: 'Number of monitors in the quorum.' });
const reachableCount = gauge('rackwatch_ceph_mons_reachable', { help: 'Number of reachable configured monitors.' });
const majority = gauge('rackwatch_ceph_mons_majority', { help: 'Number of monitors required for a quorum.' });

export const monitors: CephCollector = {
  name: 'monitors',
  provesReachable: false,
  help: 'Whether rackwatch can reach each monitor, and whether the monitor is in the quorum.',
  metrics: [monReachable, addressReachable, monInQuorum, monitorCount, quorumSize, reachableCount, majority],
  async collect({ client, config, emit, memory, signal }) {
    const reading = await client.read(signal);
    const { freshness, lastCluster } = reading;
    const isQuorumKnown = reading.metrics !== undefined && isHealthKnown(reading);
    const mons = nameMonitors(reading, memory).map(({ name, host, probed, daemon }) => {
      const member = memberOf(config, host);
      const isReachable = probed?.reachable.includes(true);
      const isInQuorum = isQuorumKnown ? daemon?.inQuorum : undefined;
      emitKnown(emit, monReachable, { mon: name, member }, isReachable);
      for (const [i, address] of (probed?.monitor.addresses ?? []).entries()) {
        const addressLabels = { mon: name, member, address: formatAddress(address) };
        emitKnown(emit, addressReachable, addressLabels, probed?.reachable[i]);
      }
      emitKnown(emit, monInQuorum, { mon: name, member }, isInQuorum);
      return {
        name,
        member,
        ...(host === undefined ? {} : { host }),
        ...(reportedHost(reading.monitorData, `mon.${name}`) ? { isHostConfirmed: true } : {}),
        address: daemon?.address,
        reachable: isReachable,
        ...(probed?.hasTimedOut && !isReachable && { hasTimedOut: true }),
        inQuorum: isInQuorum,
        isDown: probed !== undefined && freshness.downMonitors.includes(probed.monitor.label),
      };
    });
    emitKnown(emit, monitorCount, {}, lastCluster?.daemons.mons.length || undefined);
    if (mons.some((mon) => mon.inQuorum !== undefined)) emit(quorumSize, {}, mons.filter((mon) => mon.inQuorum).length);
    if (reading.monitors.length > 0) emit(reachableCount, {}, mons.filter((mon) => mon.reachable).length);
    emitKnown(emit, majority, {}, freshness.majority);
    return { mons: { majority: freshness.majority, mons } };
  },
};

const MONITOR_NAME = 'monitor_name';

/** If rackwatch starts while the cluster reports nothing, the monitors keep their last names and hosts. */
function nameMonitors({ lastCluster, monitors: probed }: Reading, memory: Memory) {
  const joined = joinMonitors(probed, lastCluster?.daemons.mons);
  if (lastCluster) {
    const named = joined.filter((one) => one.probed && one.daemon);
    memory.set(
      MONITOR_NAME,
      named.map((one) => [one.probed?.monitor.label ?? '', `${one.name} ${one.host ?? ''}`]),
    );
    return joined;
  }
  return joined.map((monitor) => {
    const [name, host] = memory.get(MONITOR_NAME).get(monitor.name)?.split(' ') ?? [];
    return name ? { ...monitor, name, host: host || undefined } : monitor;
  });
}
