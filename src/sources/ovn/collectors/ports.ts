import { gauge } from '../../../engine/metric.ts';
import type { OvnCollector } from '../client.ts';
import type { OvnSettings } from '../config.ts';
import type { PortFacts, PortState } from '../facts.ts';
import { lxdExternalId, memberOf, parseInstancePort } from '../lxd-names.ts';
import type { PortBinding, Southbound } from '../southbound.ts';
import { withFqdnMembers } from './member-names.ts';
import { createRevisionCache } from './revision-cache.ts';

const states: readonly PortState[] = ['up', 'down', 'disabled'];

const portCount = gauge('ovn_network_ports', {
  help: 'Ports of instances by state.',
  labels: ['network', 'state'],
});
const misplaced = gauge('ovn_network_ports_misplaced', {
  help: 'Instance ports that are bound to a different member than the one on which LXD started the instance.',
  labels: ['network'],
});

export const ports: OvnCollector = {
  name: 'ports',
  help: 'State of instance ports, and ports that are bound to a different member than their instance.',
  metrics: [portCount, misplaced],
  isNeeded: ({ southbound }) => southbound.length > 0,
  async collect({ client, config, emit, signal }) {
    const [northbound, southbound] = await Promise.all([client.readNorthbound(signal), client.readSouthbound(signal)]);
    if (!southbound) return undefined;
    const switchPorts = northbound?.table('Logical_Switch_Port');
    const tables = [southbound.table('Port_Binding'), southbound.table('Chassis'), switchPorts ?? { revision: 0 }];
    const { countsByNetwork, portFacts } = readCached(client, [...tables, { revision: config.members }], () => {
      const disabledPorts = [...(switchPorts?.rows.values() ?? [])].filter(({ enabled }) => enabled === false);
      const disabledNames = new Set(disabledPorts.map(({ name }) => name));
      return readPorts(southbound, disabledNames, withFqdnMembers(southbound, config.members));
    });
    for (const [network, counts] of countsByNetwork) {
      for (const state of states) emit(portCount, { network, state }, counts[state]);
      emit(misplaced, { network }, counts.misplaced);
    }
    return { ports: portFacts };
  },
};

interface Ports {
  readonly portFacts: readonly PortFacts[];
  readonly countsByNetwork: ReadonlyMap<string, Record<PortState | 'misplaced', number>>;
}

const readCached = createRevisionCache<Ports>();

function readPorts(southbound: Southbound, disabled: ReadonlySet<string>, members: OvnSettings['members']): Ports {
  const portFacts: PortFacts[] = [];
  const countsByNetwork = new Map<string, Record<PortState | 'misplaced', number>>();
  for (const row of southbound.table('Port_Binding').rows.values()) {
    const chassis = southbound.table('Chassis').rows.get(row.chassis ?? '');
    const binding = chassis && { chassis: chassis.name, member: memberOf(members, chassis) };
    const facts = readPort(row, binding, disabled.has(row.logical_port));
    if (!facts) continue;
    portFacts.push(facts);
    const counts = countsByNetwork.get(facts.network) ?? { up: 0, down: 0, disabled: 0, misplaced: 0 };
    countsByNetwork.set(facts.network, counts);
    if (facts.state) counts[facts.state]++;
  }
  // This source has no list of members. The names of LXD and OVN agree if one of the two occurs in both systems.
  const locations = new Set(portFacts.map(({ location }) => location));
  const withChassis = new Set([...southbound.table('Chassis').rows.values()].map((row) => memberOf(members, row)));
  const isKnownMisplaced = ({ location = 'none', member = location }: PortFacts) =>
    location !== 'none' && location !== member && (withChassis.has(location) || locations.has(member));
  for (const { network } of portFacts.filter(isKnownMisplaced)) {
    const counts = countsByNetwork.get(network);
    if (counts) counts.misplaced++;
  }
  return { portFacts, countsByNetwork };
}

interface CachedPort {
  /** Facts that only depend on the Port_Binding row; undefined unless it is an instance port. */
  readonly rowFacts: PortFacts | undefined;
  /** `rowFacts` plus the port's chassis, its member and whether it is disabled. */
  facts?: PortFacts;
}

/** The key is the row object. A changed row is a new object, so entries never become outdated. */
const portCache = new WeakMap<PortBinding, CachedPort>();

/** Returns the same object as the last call for this row if the facts have not changed. */
function readPort(
  row: PortBinding,
  binding: Required<Pick<PortFacts, 'chassis' | 'member'>> | undefined,
  isDisabled: boolean,
): PortFacts | undefined {
  const port = portCache.get(row) ?? { rowFacts: readRow(row) };
  portCache.set(row, port);
  if (!port.rowFacts) return undefined;
  const { chassis, member, state } = port.facts ?? {};
  const isSame = chassis === binding?.chassis && member === binding?.member && (state === 'disabled') === isDisabled;
  if (!port.facts || !isSame) port.facts = { ...port.rowFacts, ...binding, ...(isDisabled && { state: 'disabled' }) };
  return port.facts;
}

function readRow(row: PortBinding): PortFacts | undefined {
  const port = row.type === '' ? parseInstancePort(row.logical_port) : undefined;
  if (!port) return undefined;
  // `up` stays true if ovn-controller stops and removes its chassis.
  const state = row.up === undefined ? undefined : row.up && row.chassis !== undefined ? 'up' : 'down';
  return { ...port, state, location: lxdExternalId(row.external_ids, 'location') };
}
