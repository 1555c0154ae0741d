import { type MonotonicMs, toWall } from '../../../engine/clock.ts';
import { emitValues, gauge } from '../../../engine/metric.ts';
import type { OvnClient, OvnCollector } from '../client.ts';
import { isSharedAcl, lxdExternalId, networkOf, sharedAclOf } from '../lxd-names.ts';
import { type Northbound, northboundTables } from '../northbound.ts';
import { createRevisionCache } from './revision-cache.ts';

const countGauge = (objects: string, help: string) => gauge(`ovn_network_${objects}`, { help, labels: ['network'] });

const countMetrics = {
  routers: countGauge('routers', 'Logical routers of the network.'),
  switches: countGauge('switches', 'Logical switches of the network.'),
  loadBalancers: countGauge('load_balancers', 'OVN load balancers of the network.'),
  loadBalancerVips: countGauge('load_balancer_vips', 'Addresses and ports that the load balancers listen on.'),
  staticRoutes: countGauge('static_routes', 'Static routes on the routers of the network.'),
  policies: countGauge('policies', 'Routing policies on the routers of the network.'),
  dhcpOptions: countGauge('dhcp_options', 'DHCP option sets of the network, one per address family.'),
  qosRules: countGauge('qos_rules', 'QoS rules on the switches of the network.'),
  dnsRecords: countGauge('dns_records', 'DNS record sets on the switches of the network.'),
  addressSets: countGauge('address_sets', 'Address sets of the network.'),
  portGroups: countGauge('port_groups', 'Port groups of the network.'),
} as const;
const aclCount = gauge('ovn_network_acls', {
  help: 'Active access rules of the network by action.',
  labels: ['network', 'action'],
});
const natCount = gauge('ovn_network_nat_rules', {
  help: 'Address translation rules of the network by kind.',
  labels: ['network', 'kind'],
});

export const networks: OvnCollector = {
  name: 'networks',
  help: 'Objects of each network: routers, switches, ACLs, NAT rules, load balancers, routes.',
  metrics: [...Object.values(countMetrics), aclCount, natCount],
  isNeeded: ({ northbound }) => northbound.length > 0,
  async collect({ client, clock, emit, signal }) {
    const northbound = await client.readNorthbound(signal);
    if (!northbound) return undefined;
    const tables = tableNames.map((name) => northbound.table(name));
    const tallies = readCached(client, tables, () => countObjectsByNetwork(northbound));
    for (const { aclsByAction, counts, natByKind, network } of tallies) {
      emitValues(emit, countMetrics, { network }, counts);
      for (const [action, count] of aclsByAction) emit(aclCount, { network, action }, count);
      for (const [kind, count] of natByKind) emit(natCount, { network, kind }, count);
    }
    const editedAt = trackEdits(client, clock.monotonic());
    return { networks: tallies, ...(editedAt !== undefined && { lastChangeAtMs: toWall(clock, editedAt) }) };
  },
};

const edits = new WeakMap<OvnClient, { readonly count: number; readonly atMs?: number }>();

/** The rows of the first read are no change. */
function trackEdits(client: OvnClient, nowMs: MonotonicMs): MonotonicMs | undefined {
  const count = client.networkEdits;
  const previous = edits.get(client);
  if (!previous || previous.count !== count) edits.set(client, { count, ...(previous && { atMs: nowMs }) });
  return edits.get(client)?.atMs;
}

/** Tables that invalidate the cache. NB_Global changes with every other table, and ports and chassis are not counted here. */
const tableNames = (Object.keys(northboundTables) as (keyof typeof northboundTables)[]).filter(
  (name) => !['NB_Global', 'Logical_Switch_Port', 'HA_Chassis'].includes(name),
);

type Tally = ReturnType<typeof createTally>;
const readCached = createRevisionCache<readonly Tally[]>();

/** Actions and kinds that are always exposed, with 0 if unused. */
const aclActions = ['allow', 'allow-related', 'allow-stateless', 'drop', 'reject'];
const natKinds = ['snat', 'dnat', 'dnat_and_snat'];

const createTally = (network: string) => ({
  network,
  counts: Object.fromEntries(Object.keys(countMetrics).map((type) => [type, 0])) as Record<
    keyof typeof countMetrics,
    number
  >,
  aclsByAction: new Map(aclActions.map((action) => [action, 0])),
  natByKind: new Map(natKinds.map((kind) => [kind, 0])),
});

/** Counts the objects of each network. The name that LXD gave an object identifies its network. */
function countObjectsByNetwork(northbound: Northbound): readonly Tally[] {
  const tallies = new Map<string, Tally>();
  /** Returns the tally of the network to which an object with this name belongs. */
  const tallyFor = (name: string): Tally => {
    const network = networkOf(name);
    const tally = tallies.get(network) ?? createTally(network);
    tallies.set(network, tally);
    return tally;
  };
  const rowsOf = <K extends keyof typeof northboundTables>(table: K) => northbound.table(table).rows.values();
  for (const { acls, dns_records, name, qos_rules } of rowsOf('Logical_Switch')) {
    const { aclsByAction, counts } = tallyFor(name);
    counts.switches++;
    counts.qosRules += qos_rules.size;
    counts.dnsRecords += dns_records.size;
    countAcls(northbound, acls, aclsByAction);
  }
  for (const { name, nat, policies, static_routes } of rowsOf('Logical_Router')) {
    const { counts, natByKind } = tallyFor(name);
    counts.routers++;
    counts.staticRoutes += static_routes.size;
    counts.policies += policies.size;
    for (const uuid of nat) increment(natByKind, northbound.table('NAT').rows.get(uuid)?.type);
  }
  countPortGroups(northbound, tallyFor);
  for (const { name, vips } of rowsOf('Load_Balancer')) {
    tallyFor(name).counts.loadBalancers++;
    tallyFor(name).counts.loadBalancerVips += vips.size;
  }
  for (const { name } of rowsOf('Address_Set')) tallyFor(name).counts.addressSets++;
  for (const { external_ids } of rowsOf('DHCP_Options'))
    tallyFor(lxdExternalId(external_ids, 'switch') ?? '').counts.dhcpOptions++;
  return [...tallies.values()];
}

/**
 * Rules of an LXD ACL are in the port group `lxd_acl7`, which does not belong to a network. There is an additional
 * group `lxd_acl7_net5` for each network that uses the ACL.
 */
function countPortGroups(northbound: Northbound, tallyFor: (name: string) => Tally): void {
  const groups = [...northbound.table('Port_Group').rows.values()];
  const sharedAcls = new Map(groups.filter(({ name }) => isSharedAcl(name)).map(({ acls, name }) => [name, acls]));
  for (const { acls, name } of groups) {
    const { aclsByAction, counts } = tallyFor(name);
    counts.portGroups++;
    if (sharedAcls.has(name)) continue;
    countAcls(northbound, acls, aclsByAction);
    countAcls(northbound, sharedAcls.get(sharedAclOf(name) ?? '') ?? [], aclsByAction);
  }
}

function countAcls(northbound: Northbound, uuids: Iterable<string>, byAction: Map<string, number>): void {
  for (const uuid of uuids) increment(byAction, northbound.table('ACL').rows.get(uuid)?.action);
}

/** Adds 1 to the count of `key`. Ignores undefined, which results from a reference to a missing row. */
export function increment(counts: Map<string, number>, key: string | undefined): void {
  if (key !== undefined) counts.set(key, (counts.get(key) ?? 0) + 1);
}
