import { counter, gauge } from '../../../engine/metric.ts';
import type { TunnelFacts } from '../facts.ts';
import type { Vswitch, VswitchCollector } from '../vswitch/client.ts';

const labelNames = ['member', 'peer', 'interface'] as const;

const up = gauge('ovn_tunnel_up', {
  help: '1 if BFD reports that the tunnel from the member to its peer is up, 0 if not.',
  labels: labelNames,
});
const flaps = counter('ovn_tunnel_flaps_total', {
  help: 'State changes of BFD on the tunnel.',
  labels: labelNames,
});

export const tunnels: VswitchCollector = {
  name: 'tunnels',
  scope: 'vswitch',
  help: 'Tunnels between members, as reported by Open vSwitch.',
  metrics: [up, flaps],
  isNeeded: ({ vswitches }) => vswitches.length > 0,
  async collect({ client, emit, signal }) {
    const tunnelInterfaces = listTunnels(await client.read(signal));
    const peers = await Promise.all(tunnelInterfaces.map(({ chassis }) => client.findPeer(chassis, signal)));
    const tunnelFacts: TunnelFacts[] = [];
    for (const [index, { bfd, name, remoteAddress }] of tunnelInterfaces.entries()) {
      const peer = peers[index];
      if (peer?.isStale) continue;
      const labels = { member: client.member, peer: peer?.member ?? remoteAddress, interface: name };
      const state = bfd.get('state');
      tunnelFacts.push(state === undefined ? labels : { ...labels, up: state === 'up' });
      if (state === undefined) continue;
      emit(up, labels, state === 'up' ? 1 : 0);
      const flapCount = Number(bfd.get('flap_count'));
      if (Number.isSafeInteger(flapCount)) emit(flaps, labels, flapCount);
    }
    return { tunnels: tunnelFacts };
  },
};

/** ovn-controller stores the peer of a tunnel in its port as `SYSTEM-ID@ADDRESS`, optionally with `%LOCAL-ADDRESS`. */
function listTunnels(vswitch: Vswitch) {
  const interfaces = vswitch.table('Interface').rows;
  return [...vswitch.table('Port').rows.values()].flatMap(({ external_ids, interfaces: uuids }) => {
    const [, chassis, remoteAddress] = /^(.+)@([^%]+)/.exec(external_ids.get('ovn-chassis-id') ?? '') ?? [];
    if (chassis === undefined || remoteAddress === undefined) return [];
    return [...uuids].flatMap((uuid) => {
      const row = interfaces.get(uuid);
      return row ? [{ chassis, remoteAddress, name: row.name, bfd: row.bfd_status }] : [];
    });
  });
}
