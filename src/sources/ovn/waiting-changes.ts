import { networkOf, OTHER_NETWORK } from './lxd-names.ts';
import type { Northbound } from './northbound.ts';
import type { Southbound } from './southbound.ts';

/**
 * Lists the changes that ovn-northd has not processed, by comparing the two databases: switches, ports and load
 * balancers that are in only one of them. Incus never increments `nb_cfg`, so nothing else shows them. Only objects of
 * LXD and Incus count, because ovn-northd skips some kinds of other objects.
 */
export function listWaitingChanges(northbound: Northbound, southbound: Southbound): readonly string[] {
  const switches = [...northbound.table('Logical_Switch').rows.values()];
  const datapaths = [...southbound.table('Datapath_Binding').rows.values()].map(
    ({ external_ids }) => external_ids.get('name') ?? '',
  );
  // The table is also empty if the schema lacks it. The ports of the first network show that it is waiting.
  const switchNames = datapaths.length === 0 ? [] : switches.map(({ name }) => name);
  const changes = [
    ...difference(switchNames, datapaths),
    ...difference(datapaths.filter(belongsToSwitch), switchNames),
    ...listWaitingPorts(northbound, southbound),
    ...listWaitingBalancers(northbound, southbound),
  ];
  return [...new Set(changes)].filter((name) => networkOf(name) !== OTHER_NETWORK);
}

/** Routers and their ports are named `…-lr` and `…-lr-lrp-…`. They come and go together with a switch or its port. */
const belongsToSwitch = (name: string): boolean => /^\w+-net\d+-(ls|instance)-/.test(name);

function difference(names: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others);
  return names.filter((name) => !known.has(name));
}

function listWaitingPorts(northbound: Northbound, southbound: Southbound): readonly string[] {
  const ports = [...northbound.table('Logical_Switch_Port').rows.values()];
  const names = ports.map(({ name }) => name);
  const bindings = [...southbound.table('Port_Binding').rows.values()].map(({ logical_port }) => logical_port);
  return [
    ...difference(names, bindings),
    ...difference(bindings.filter(belongsToSwitch), names),
    // A restarted instance gets a new port with the old name. ovn-northd sets `up` of each port that it has seen.
    ...ports.filter(({ up }) => up === undefined).map(({ name }) => name),
  ];
}

/** ovn-northd copies the load balancers of switches, and since OVN 24.03 also those of routers. */
function listWaitingBalancers(northbound: Northbound, southbound: Southbound): readonly string[] {
  const balancers = northbound.table('Load_Balancer').rows;
  const [global] = northbound.table('NB_Global').rows.values();
  const copiesRouters = Number.parseInt(global?.options.get('northd_internal_version') ?? '', 10) >= 24;
  const owners = [
    ...northbound.table('Logical_Switch').rows.values(),
    ...(copiesRouters ? northbound.table('Logical_Router').rows.values() : []),
  ];
  const inUse = owners.flatMap(({ load_balancer }) => [...load_balancer].flatMap((uuid) => balancers.get(uuid) ?? []));
  const copies = [...southbound.table('Load_Balancer').rows.values()].map(describeBalancer);
  return [
    ...difference(inUse.map(describeBalancer), copies),
    ...difference(copies, [...balancers.values()].map(describeBalancer)),
  ];
}

const describeBalancer = ({ name, vips }: { readonly name: string; readonly vips: ReadonlyMap<string, string> }) =>
  [name, ...[...vips].map((entry) => entry.join('=')).toSorted()].join(' ');
