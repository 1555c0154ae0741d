import { members } from '../rack.ts';
import type { RackState } from '../state.ts';
import { uuidOf } from '../uuid.ts';
import { systemIdOf } from './southbound-contents.ts';
import type { Contents, Row, Rows } from './values.ts';

/** Interval at which ovs-vswitchd writes its counters (ovs-vswitchd.conf.db(5), `stats-update-interval`). */
const STATS_INTERVAL_MS = 5000;
/** The time at which the counters were zero: a fixed date in 2025, in milliseconds since the epoch. */
const STARTED_AT = 1_750_000_000_000;
const UPLINK = 'enp3s0f1';

/** Contents of the Open_vSwitch database of a member: its uplink, and a tunnel to every other member. */
export function vswitchContents(state: RackState, member: string): Contents {
  const ports: Rows = {};
  const interfaces: Rows = {};
  const seconds = Math.floor((state.clock.now() - STARTED_AT) / STATS_INTERVAL_MS) * (STATS_INTERVAL_MS / 1000);
  const addPort = (name: string, external_ids: Record<string, string>, interfaceRow: Row) => {
    const uuid = uuidOf('Interface', member, name);
    interfaces[uuid] = { name, admin_state: 'up', link_state: 'up', ...interfaceRow };
    ports[uuidOf('Port', member, name)] = { interfaces: [uuid], external_ids };
  };
  addPort(UPLINK, {}, { type: '', statistics: { ...packetCounters(seconds, 900), ...noErrors } });
  for (const { address, name } of members) {
    if (name === member) continue;
    const systemId = systemIdOf(name);
    addPort(
      `ovn-${systemId.slice(0, 6)}-0`,
      { 'ovn-chassis-id': `${systemId}@${address}` },
      {
        type: 'geneve',
        bfd_status: { state: state.hasTunnel(member, name) ? 'up' : 'down', flap_count: '1' },
        statistics: packetCounters(seconds, 250),
      },
    );
  }
  return {
    Open_vSwitch: { [uuidOf('Open_vSwitch', member)]: { ovs_version: '3.1.0' } },
    Port: ports,
    Interface: interfaces,
  };
}

const packetCounters = (seconds: number, perSecond: number) => ({
  rx_packets: seconds * perSecond,
  tx_packets: seconds * (perSecond - 20),
});
const noErrors = { rx_errors: 0, tx_errors: 0, rx_dropped: 0, tx_dropped: 0 };
