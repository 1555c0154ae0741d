import { gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import { networkOf, OTHER_NETWORK } from '../lxd-names.ts';
import type { LearnedAddresses, Southbound } from '../southbound.ts';
import { increment } from './networks.ts';
import { createRevisionCache } from './revision-cache.ts';

const macBindings = gauge('ovn_network_mac_bindings', {
  help: 'Neighbours that the routers of the network have learned by ARP and ND.',
  labels: ['network'],
});
const fdbEntries = gauge('ovn_network_fdb_entries', {
  help: 'Learned MAC addresses on the switches of the network.',
  labels: ['network'],
});

export const bindings: OvnCollector = {
  name: 'bindings',
  help: 'Size of the MAC binding and FDB tables.',
  metrics: [macBindings, fdbEntries],
  isNeeded: ({ southbound }) => southbound.length > 0,
  async collect({ client, emit, signal }) {
    const learned = await client.readLearnedAddresses(signal);
    const southbound = await client.readSouthbound(signal);
    if (!southbound || !learned) return undefined;
    const tables = [learned.table('MAC_Binding'), learned.table('FDB'), southbound.table('Datapath_Binding')];
    const counts = readCached(client, tables, () => countBindings(southbound, learned));
    for (const [network, { fdb, macs }] of counts) {
      emit(macBindings, { network }, macs);
      emit(fdbEntries, { network }, fdb);
    }
    return undefined;
  },
};

type Counts = ReadonlyMap<string, { readonly macs: number; readonly fdb: number }>;

const readCached = createRevisionCache<Counts>();

function countBindings(southbound: Southbound, learned: LearnedAddresses): Counts {
  const datapaths = [...southbound.table('Datapath_Binding').rows.values()];
  const networkByKey = new Map<number | undefined, string>(
    datapaths.map(({ external_ids, tunnel_key }) => [tunnel_key, networkOf(external_ids.get('name') ?? '')]),
  );
  const macs = new Map<string, number>();
  const fdb = new Map<string, number>();
  for (const { logical_port } of learned.table('MAC_Binding').rows.values()) increment(macs, networkOf(logical_port));
  for (const { dp_key } of learned.table('FDB').rows.values())
    increment(fdb, networkByKey.get(dp_key) ?? OTHER_NETWORK);
  const networks = [...networkByKey.values(), ...macs.keys(), ...fdb.keys()];
  return new Map(networks.map((network) => [network, { macs: macs.get(network) ?? 0, fdb: fdb.get(network) ?? 0 }]));
}
