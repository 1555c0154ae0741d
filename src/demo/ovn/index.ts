import { members, voters } from '../rack.ts';
import { listen, type RunningServer } from '../server.ts';
import type { RackState } from '../state.ts';
import type { SimulatedSystem } from '../system.ts';
import { startDaemons } from './daemons.ts';
import { DemoDatabase } from './database.ts';
import { northboundContents } from './northbound-contents.ts';
import { ProgressClock } from './progress.ts';
import { DemoRaft } from './raft.ts';
import { northbound, southbound, vswitch } from './schema.ts';
import { DemoOvsdbServer } from './server.ts';
import { southboundContents } from './southbound-contents.ts';
import type { Contents, Row, Value } from './values.ts';
import { vswitchContents } from './vswitch-contents.ts';

/** Interval at which changes are sent to the clients. */
const REFRESH_MS = 500;

/** Starts a northbound and a southbound server for each Raft voter, and an Open vSwitch database for each member. */
export async function startOvn(state: RackState): Promise<SimulatedSystem> {
  const progress = new ProgressClock(state);
  const adaptNames = state.server === 'incus' ? renameForIncus : (contents: Contents) => contents;
  const databases = new Set<DemoDatabase>();
  const ovsdbServers: DemoOvsdbServer[] = [];
  const listeners: RunningServer[] = [];
  /** Starts a database server and returns its address. */
  const startServer = async (member: string, database: DemoDatabase) => {
    const server = new DemoOvsdbServer(member, state, database);
    const listener = await listen(server.listener, 0, server.isSilent);
    databases.add(database);
    ovsdbServers.push(server);
    listeners.push(listener);
    return `127.0.0.1:${listener.port}`;
  };
  /** Member names by the address of their database servers. */
  const memberByAddress: Record<string, string> = {};
  const startCluster = async (database: DemoDatabase) => {
    const addresses: string[] = [];
    for (const { name } of voters) {
      const address = await startServer(name, database);
      addresses.push(`tcp:${address}`);
      memberByAddress[address] = name;
    }
    return addresses;
  };
  const nb = new DemoDatabase('OVN_Northbound', '7.0.0', northbound, () =>
    adaptNames(northboundContents(state, progress)),
  );
  const sb = new DemoDatabase('OVN_Southbound', '20.27.0', southbound, () =>
    adaptNames(southboundContents(state, progress)),
  );
  const config = { northbound: await startCluster(nb), southbound: await startCluster(sb) };
  state.lxdConfig.set('network.ovn.northbound_connection', config.northbound.join(','));
  const daemons = await startDaemons(state, {
    northbound: new DemoRaft(state, nb),
    southbound: new DemoRaft(state, sb),
  });
  const vswitches: object[] = [];
  for (const [index, { name: member }] of members.entries()) {
    const database = new DemoDatabase('Open_vSwitch', '8.3.1', vswitch, () => vswitchContents(state, member), true);
    vswitches.push({ member, database: `tcp:${await startServer(member, database)}`, ...daemons.memberSockets[index] });
  }
  let timer: NodeJS.Timeout;
  const refresh = () => {
    const startedAt = performance.now();
    for (const database of databases) database.refresh();
    for (const server of ovsdbServers) server.refresh();
    daemons.refresh();
    // Refreshing a large cluster is slow, so wait at least ten times as long to leave time for other work.
    timer = setTimeout(refresh, Math.max(REFRESH_MS, 10 * (performance.now() - startedAt))).unref();
  };
  timer = setTimeout(refresh, REFRESH_MS).unref();
  return {
    config: { ...config, vswitches, unixctl: daemons.unixctl },
    insights: { survival: { servers: memberByAddress } },
    close: async () => {
      clearTimeout(timer);
      await Promise.all([...listeners, daemons].map((server) => server.close()));
    },
  };
}

/** Replaces the prefix `lxd` with `incus` in names such as `lxd-net5-lr`, `lxd_acl1` and `lxd_location`. */
const renameForIncus = (contents: Contents): Contents =>
  mapValues(contents, (rows) => mapValues(rows, (row): Row => mapValues(row, renameValue)));

const renameText = (text: string): string => text.replace(/^(cr-)?lxd([-_])/, '$1incus$2');

function renameValue(value: Value): Value {
  if (typeof value === 'string') return renameText(value);
  if (Array.isArray(value)) return value.map(renameText);
  if (typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([key, text]) => [renameText(key), renameText(text as string)]));
}

const mapValues = <T, R>(record: Readonly<Record<string, T>>, map: (value: T) => R): Record<string, R> =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
