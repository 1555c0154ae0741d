import { type DemoNetwork, forwards, instances, loadBalancers, members, networks } from '../rack.ts';
import type { RackState } from '../state.ts';
import { uuidOf } from '../uuid.ts';
import { listPorts, portNameOf } from './ports.ts';
import type { ProgressClock } from './progress.ts';
import type { Contents, Row, Rows } from './values.ts';

type AddRow = (table: string, uuid: string, row: Row) => void;

/** Projects that use the LXD ACL with id 1. The port group `lxd_acl1` holds its rules for all of them. */
const ACL_PROJECTS = ['web', 'db', 'infra'];
const ACL_ACTIONS = ['allow-related', 'allow-related', 'drop', 'reject'];
/** Actions of the ACLs that LXD adds to every switch. */
const SWITCH_ACL_ACTIONS = Array.from({ length: 7 }, () => 'allow');

const createUuids = (table: string, count: number, name: string): readonly string[] =>
  Array.from({ length: count }, (_, index) => uuidOf(table, name, index));

const instancesOf = ({ name }: DemoNetwork) => instances.filter(({ network }) => network === name);
const forwardsAndBalancersOf = ({ name }: DemoNetwork) =>
  [...forwards, ...loadBalancers].filter(({ network }) => network === name);

/** The constant rows that LXD writes for the networks (lxd/network/driver_ovn.go). */
const networkTables = buildNetworkTables();

export function northboundContents(state: RackState, progress: ProgressClock): Contents {
  const { northbound, southbound } = progress;
  const chassisProgress = members.map(({ name }) => progress.confirmedBy(name));
  const [slowest] = chassisProgress.sort((a, b) => a.cfg - b.cfg || b.at - a.at);
  const globalRow = {
    nb_cfg: northbound.cfg,
    nb_cfg_timestamp: progress.startedProcessingAt,
    sb_cfg: southbound.cfg,
    sb_cfg_timestamp: southbound.at,
    hv_cfg: slowest?.cfg,
    hv_cfg_timestamp: slowest?.at,
    options: { northd_internal_version: '23.03.1-20.27.0-70.6' },
  };
  const switches = { ...networkTables['Logical_Switch'], ...exhaustedSwitches(state) };
  return {
    ...networkTables,
    Logical_Switch: switches,
    Logical_Switch_Port: { ...networkTables['Logical_Switch_Port'], ...instancePorts(state) },
    NB_Global: { [uuidOf('NB_Global')]: globalRow },
  };
}

/** ovn-northd sets `up` when it processes a port. */
const instancePorts = (state: RackState): Rows =>
  Object.fromEntries(
    listPorts(state).map(({ instance, up, waitsFor }) => [
      uuidOf('Logical_Switch_Port', instance.uuid, waitsFor ?? ''),
      { name: portNameOf(instance), up: waitsFor === 'northd' ? undefined : up },
    ]),
  );

/** Switches of the networks that have run out of addresses, simulated by listing all unused ones in `exclude_ips`. */
function exhaustedSwitches({ faults }: RackState): Rows {
  const exhausted = networks.filter(({ name }) => faults.exhaustedNetworks.has(name));
  return Object.fromEntries(
    exhausted.map((network) => {
      const uuid = uuidOf('Logical_Switch', `lxd-net${network.id}-ls-int`);
      const usedAddresses = instancesOf(network).map(({ ipv4 }) => ipv4);
      const addresses = Array.from({ length: 253 }, (_, index) => network.ipv4.replace('.0/24', `.${index + 2}`));
      const exclude_ips = addresses.filter((address) => !usedAddresses.includes(address)).join(' ');
      const other_config = { subnet: network.ipv4, exclude_ips };
      return [uuid, { ...networkTables['Logical_Switch']?.[uuid], other_config }];
    }),
  );
}

function buildNetworkTables(): Contents {
  const tables: Record<string, Rows> = {
    Logical_Switch: {},
    Logical_Router: {},
    Port_Group: {},
    ACL: {},
    NAT: {},
    Load_Balancer: {},
    Load_Balancer_Health_Check: {},
    Address_Set: {},
    DHCP_Options: {},
    Logical_Switch_Port: {},
  };
  const addRow: AddRow = (table, uuid, row) => {
    (tables[table] as Rows)[uuid] = row;
  };
  addNamedRow(addRow, 'Port_Group', 'lxd_acl1', { acls: addAcls(addRow, 'lxd_acl1', ACL_ACTIONS) });
  for (const network of networks) addNetwork(addRow, network);
  return tables;
}

function addNamedRow(addRow: AddRow, table: string, name: string, columns: Row = {}): void {
  addRow(table, uuidOf(table, name), { name, ...columns });
}

/** Returns the UUIDs of the new ACLs. */
function addAcls(addRow: AddRow, owner: string, actions: readonly string[]): readonly string[] {
  const uuids = createUuids('ACL', actions.length, owner);
  for (const [index, uuid] of uuids.entries()) addRow('ACL', uuid, { action: actions[index] });
  return uuids;
}

function addNetwork(addRow: AddRow, network: DemoNetwork): void {
  const name = `lxd-net${network.id}`;
  const portGroup = `lxd_net${network.id}`;
  addNamedRow(addRow, 'Logical_Switch', `${name}-ls-ext`);
  addNamedRow(addRow, 'Logical_Switch', `${name}-ls-int`, {
    other_config: { subnet: network.ipv4 },
    acls: addAcls(addRow, `${name}-ls-int`, SWITCH_ACL_ACTIONS),
    dns_records: createUuids('DNS', instancesOf(network).length, name),
  });
  for (const port of ['ls-ext-lsp-router', 'ls-int-lsp-router', 'ls-ext-lsp-provider'])
    addNamedRow(addRow, 'Logical_Switch_Port', `${name}-${port}`, { up: port.endsWith('router') });
  addRouter(addRow, network);
  addNamedRow(addRow, 'Port_Group', portGroup);
  if (ACL_PROJECTS.includes(network.project)) addNamedRow(addRow, 'Port_Group', `lxd_acl1_net${network.id}`);
  for (const family of ['ip4', 'ip6']) {
    addRow('Address_Set', uuidOf('Address_Set', portGroup, family), { name: `${portGroup}_routes_${family}` });
    const external_ids = { lxd_switch: `${name}-ls-int` };
    addRow('DHCP_Options', uuidOf('DHCP_Options', portGroup, family), { external_ids });
  }
  for (const listener of forwardsAndBalancersOf(network)) {
    const { backends, listenAddress, port } = listener;
    const health_check = loadBalancers.includes(listener) ? [uuidOf('Health_Check', listenAddress, port)] : [];
    for (const uuid of health_check) addRow('Load_Balancer_Health_Check', uuid, { vip: `${listenAddress}:${port}` });
    const targets = instancesOf(network).filter((instance) => backends.includes(instance.name));
    const vips = { [`${listenAddress}:${port}`]: targets.map(({ ipv4 }) => `${ipv4}:${port}`).join(',') };
    addNamedRow(addRow, 'Load_Balancer', `${name}-lb-${listenAddress}-tcp`, { protocol: 'tcp', vips, health_check });
  }
}

/** Only networks that are not routed get NAT rules. The subnet of a routed network is announced by BGP. */
function addRouter(addRow: AddRow, network: DemoNetwork): void {
  const name = `lxd-net${network.id}`;
  const publicInstances = instancesOf(network).filter(({ externalRoute }) => externalRoute);
  const natTypes = network.routed ? [] : ['snat', ...publicInstances.map(() => 'dnat_and_snat')];
  const nat = createUuids('NAT', natTypes.length, name);
  for (const [index, uuid] of nat.entries()) addRow('NAT', uuid, { type: natTypes[index] });
  addNamedRow(addRow, 'Logical_Router', `${name}-lr`, {
    nat,
    static_routes: createUuids('Logical_Router_Static_Route', 2, name),
    policies: createUuids('Logical_Router_Policy', 3, name),
  });
}
