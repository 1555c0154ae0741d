import { codeOf, SourceError } from '../../engine/errors.ts';
import type { Collector } from '../../engine/source.ts';
import { type ClusterStatus, parseClusterStatus } from '../../protocols/ovsdb/cluster-status.ts';
import { Database, type DatabaseOptions } from '../../protocols/ovsdb/database.ts';
import type { RowOf, TableSpecs } from '../../protocols/ovsdb/tables.ts';
import { connect, parseRemote, serverOf, type TlsFiles } from '../../protocols/ovsdb/transport.ts';
import { readStartTime, runUnixctl, stateAfterError } from '../../protocols/ovsdb/unixctl.ts';
import { ChassisWriters } from './chassis-writers.ts';
import type { OvnSettings } from './config.ts';
import type { OvnFacts } from './facts.ts';
import { GatewayMoves } from './gateway-moves.ts';
import { type Northbound, northboundTables } from './northbound.ts';
import {
  type LearnedAddresses,
  learnedTables,
  type PortBinding,
  type Southbound,
  southboundTables,
} from './southbound.ts';

export interface OvnClientOptions {
  readonly northbound: readonly string[];
  readonly southbound: readonly string[];
  readonly tls: TlsFiles | undefined;
  readonly answerTimeoutMs: number;
  readonly maxMessageBytes: number;
  /** Control sockets on this host. */
  readonly unixctl: { readonly [S in DatabaseName | 'northd']?: string | undefined };
}

const databaseNames = { northbound: 'OVN_Northbound', southbound: 'OVN_Southbound' } as const;
export type DatabaseName = keyof typeof databaseNames;

/** Value of `model` for a server that relays a database (ovsdb(7), "Relay Service Model"). */
export const RELAY = 'relay';

/** Southbound tables in which only ovn-northd adds and deletes rows. */
const northdTables = ['Datapath_Binding', 'Port_Binding', 'Load_Balancer'];

const networkTables = ['Logical_Switch', 'HA_Chassis', 'Load_Balancer'];

export type NorthdStatus = NonNullable<Awaited<ReturnType<OvnClient['readNorthdStatus']>>>;

type ChassisRow = RowOf<typeof southboundTables.Chassis>;

interface OpenOptions extends Pick<DatabaseOptions<TableSpecs>, 'avoidedServers' | 'maxLoadingWaitMs' | 'observe'> {}

export type OvnCollector = Collector<OvnClient, OvnFacts, OvnSettings>;

/** Live replicas of the configured databases. The client never writes and never requests a lock. */
export class OvnClient {
  readonly northbound: Database<typeof northboundTables> | undefined;
  readonly southbound: Database<typeof southboundTables> | undefined;
  /** Rows that ovn-northd has added to the southbound database or deleted from it. An increase proves that it works. */
  northdWrites = 0;
  /** Rows that were added or deleted because a network, a forward or a load balancer was created or deleted. */
  networkEdits = 0;
  readonly #options: OvnClientOptions;
  readonly #gatewayMoves: GatewayMoves;
  readonly #writers = new ChassisWriters();
  #learnedAddresses: Database<typeof learnedTables> | undefined;

  constructor(options: OvnClientOptions) {
    this.#options = options;
    this.#gatewayMoves = new GatewayMoves((uuid) => this.southbound?.replica.table('Chassis').rows.get(uuid)?.name);
    this.northbound = this.#open('northbound', northboundTables, {
      observe: (table, before, row) => {
        if (networkTables.includes(table) && !(before && row)) this.networkEdits++;
      },
    });
    this.southbound = this.#open('southbound', southboundTables, {
      observe: (table, before, row) => {
        if (northdTables.includes(table) && !(before && row)) this.northdWrites++;
        if (row && table === 'Port_Binding') this.#gatewayMoves.observe(row as PortBinding);
        if (row && table === 'Chassis') this.#observeChassis(row as ChassisRow);
      },
    });
  }

  get databases(): readonly (readonly [DatabaseName, Database<TableSpecs>])[] {
    const { northbound, southbound } = this;
    const databases = Object.entries({ northbound, southbound }) as [DatabaseName, Database<TableSpecs>][];
    return databases.filter(([, database]) => database);
  }

  /** Returns undefined if no northbound server is configured. @throws SourceError from `Database.read` */
  async readNorthbound(signal: AbortSignal): Promise<Northbound | undefined> {
    return this.northbound?.read(signal);
  }

  /** Returns undefined if no southbound server is configured. @throws SourceError from `Database.read` */
  async readSouthbound(signal: AbortSignal): Promise<Southbound | undefined> {
    return this.southbound?.read(signal);
  }

  /**
   * Addresses that OVN has learned from traffic. There can be hundreds of thousands, so they are read last, over their
   * own connection, and only if a collector needs them.
   */
  async readLearnedAddresses(signal: AbortSignal): Promise<LearnedAddresses | undefined> {
    await this.readSouthbound(signal);
    // A large response blocks a server for seconds. Avoid the server that provides the other tables, and the leader,
    // because a blocked leader causes an election.
    const avoid = () => [
      this.southbound?.upstreamServer,
      this.southbound?.connections.find(({ state }) => state?.leader)?.server,
    ];
    this.#learnedAddresses ??= this.#open('southbound', learnedTables, {
      avoidedServers: avoid,
      // Shorter than for the other tables, because the rest of the scrape has to wait as well.
      maxLoadingWaitMs: this.#options.answerTimeoutMs,
    });
    return this.#learnedAddresses?.read(signal);
  }

  /** Whether any tables of the database are being read for the first time. */
  isLoading(name: DatabaseName): boolean {
    const databases = name === 'southbound' ? [this.southbound, this.#learnedAddresses] : [this.northbound];
    return databases.some((database) => database?.loadingSince !== undefined);
  }

  /** Returns the latest known Chassis row with this system-id. */
  async findChassis(name: string, signal: AbortSignal): Promise<ChassisRow | undefined> {
    await this.southbound?.waitUntilReady(signal);
    return [...(this.southbound?.replica.table('Chassis').rows.values() ?? [])].find((row) => row.name === name);
  }

  /** Returns the latest known version that the active ovn-northd has written to the southbound database. */
  async readNorthdVersion(signal: AbortSignal): Promise<string | undefined> {
    await this.southbound?.waitUntilReady(signal);
    const [global] = this.southbound?.replica.table('SB_Global').rows.values() ?? [];
    return global?.options.get('northd_internal_version');
  }

  /** Number of times that a gateway port has moved to another chassis since the start of rackwatch. */
  countMoves(logicalPort: string): number {
    return this.#gatewayMoves.count(logicalPort);
  }

  /** Returns the hosts with the same system-id that have overwritten each other's Chassis row since the last call. */
  takeWriters(chassis: string): readonly string[] {
    return this.#writers.take(chassis);
  }

  /** The state of RAFT on this host; undefined without a control socket, and for a standalone database. */
  async readClusterStatus(database: DatabaseName, signal: AbortSignal): Promise<ClusterStatus | undefined> {
    await this[database]?.waitUntilReady(signal);
    if (this[database]?.connections.some(({ state }) => state?.model === 'standalone')) return undefined;
    try {
      const text = await this.#runCommand(database, 'cluster/status', [databaseNames[database]], signal);
      return text === undefined ? undefined : parseClusterStatus(text);
    } catch (error) {
      // ovsdb-server only has the command for clustered databases.
      if (codeOf(error) === 'unsupported') return undefined;
      throw error;
    }
  }

  /** State of the local northd; undefined without a configured control socket. */
  async readNorthdStatus(signal: AbortSignal) {
    const { northd } = this.#options.unixctl;
    if (northd === undefined) return undefined;
    const run = async (command: string) => (await this.#runCommand('northd', command, [], signal))?.trim() ?? '';
    const answer = await run('status').catch((error: unknown) => ({ status: stateAfterError(northd, error) }));
    if (typeof answer !== 'string') return { status: answer.status };
    /** `active`, `standby` or `paused`. */
    const status = answer.replace(/^Status: /, '');
    const [nbStatus, sbStatus, startMs] = await Promise.all([
      run('nb-connection-status'),
      run('sb-connection-status'),
      readStartTime(northd, signal),
    ]);
    const connected = { northbound: nbStatus === 'connected', southbound: sbStatus === 'connected' };
    return { status, connected, startedAt: startMs && startMs / 1000 };
  }

  close(): void {
    this.northbound?.close();
    this.southbound?.close();
    this.#learnedAddresses?.close();
  }

  #observeChassis({ encaps: uuids, hostname, name }: ChassisRow): void {
    const encaps = this.southbound?.replica.table('Encap').rows;
    const addresses = [...uuids].flatMap((uuid) => encaps?.get(uuid)?.ip ?? []);
    this.#writers.observe(name, `${hostname} ${[...new Set(addresses)].toSorted().join()}`);
  }

  async #runCommand(socket: DatabaseName | 'northd', command: string, args: readonly string[], signal: AbortSignal) {
    const path = this.#options.unixctl[socket];
    const { answerTimeoutMs } = this.#options;
    return path === undefined ? undefined : runUnixctl(path, command, args, { answerTimeoutMs, signal });
  }

  #open<S extends TableSpecs>(name: DatabaseName, specs: S, options: OpenOptions = {}): Database<S> | undefined {
    const { answerTimeoutMs, maxMessageBytes, tls } = this.#options;
    const servers = this.#options[name].map((address) => ({ server: serverOf(address), remote: parseRemote(address) }));
    if (servers.length === 0) return undefined;
    if (!tls && servers.some(({ remote }) => remote.kind === 'ssl'))
      throw new SourceError('tls', `ovn.${name}: an ssl: address needs the keys under ovn.tls`);
    return new Database({
      database: databaseNames[name],
      specs,
      servers: servers.map(({ remote, server }) => ({ server, connect: (signal) => connect(remote, tls, signal) })),
      answerTimeoutMs,
      maxMessageBytes,
      ...options,
    });
  }
}
