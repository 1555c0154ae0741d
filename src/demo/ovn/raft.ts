import { voters } from '../rack.ts';
import type { RackState } from '../state.ts';
import { uuidOf } from '../uuid.ts';
import type { DemoDatabase } from './database.ts';

/** The Raft cluster of a database, according to the faults and outages. */
export class DemoRaft {
  readonly #state: RackState;
  readonly #database: DemoDatabase;

  constructor(state: RackState, database: DemoDatabase) {
    this.#state = state;
    this.#database = database;
  }

  isUp(member: string): boolean {
    return this.#state.isReachable(member) && !this.#has('downDatabases', member);
  }

  /** Whether the server is the only one of its cluster: it is standalone, or has created a new cluster. */
  isAlone(member: string): boolean {
    return this.#database.isStandalone || this.#has('splitDatabases', member);
  }

  hasQuorum(member: string): boolean {
    return this.isAlone(member) || this.#activeVoters().length * 2 > this.#listServers().length;
  }

  isLeader(member: string): boolean {
    return this.hasQuorum(member) && (this.isAlone(member) || this.#database.leaderOf(this.#activeVoters()) === member);
  }

  serverId(member: string): string {
    const isNew = this.#has('rejoinedDatabases', member) || this.#has('splitDatabases', member);
    return uuidOf('server', this.#database.name, member, ...(isNew ? ['new'] : []));
  }

  /** The response to `cluster/status` of the first server that runs, so that it outlasts the host of that server. */
  describe(): string | undefined {
    const [self] = this.#activeVoters();
    if (self === undefined) return undefined;
    const { index, name } = this.#database;
    const servers = this.#listServers();
    const own = servers.find(({ member, works }) => works && member === self);
    const leader = servers.find(({ member, works }) => works && this.isLeader(member));
    const others = servers.filter((server) => server !== own);
    const describeServer = (server: (typeof servers)[number]) => {
      const position = own === leader ? ` next_index=${index + 1} match_index=${server.works ? index : 1000}` : '';
      const age = ` last msg ${server.works && [own, server].includes(leader) ? 120 : 3_600_000} ms ago`;
      return `    ${server.id} (${server.id} at ${server.address})${server === own ? ` (self)${position}` : position + age}`;
    };
    return [
      ...[own?.id, `Name: ${name}`, `Server ID: ${own?.id} (${this.serverId(self)})`, `Address: ${own?.address}`],
      `Status: ${leader ? 'cluster member' : 'disconnected from the cluster (election timeout)'}`,
      `Role: ${!leader ? 'candidate' : own === leader ? 'leader' : 'follower'}`,
      ...['Term: 12', `Leader: ${own === leader ? 'self' : (leader?.id ?? 'unknown')}`, '', 'Election timer: 1000'],
      ...[`Log: [2, ${index + 1}]`, 'Entries not yet committed: 0', 'Entries not yet applied: 0'],
      `Connections: ${others.map(({ id, works }) => (works ? `<-${id} ->${id}` : `(->${id})`)).join(' ')}`,
      ...['Disconnections: 0', 'Servers:', ...servers.map(describeServer), ''],
    ].join('\n');
  }

  /** All members of the cluster, including the old ids of servers that have joined again. */
  #listServers() {
    const { name } = this.#database;
    const active = this.#activeVoters();
    return voters.flatMap(({ address: host, name: member }) => {
      const address = `tcp:${host}:${name === 'OVN_Northbound' ? 6643 : 6644}`;
      const current = { member, address, id: this.serverId(member).slice(0, 4), works: active.includes(member) };
      const old = { ...current, id: uuidOf('server', name, member).slice(0, 4), works: false };
      if (this.isAlone(member)) return [old];
      return old.id === current.id ? [current] : [current, old];
    });
  }

  /** Members whose ovsdb-server runs and still belongs to the original cluster. */
  #activeVoters(): readonly string[] {
    return voters.map(({ name }) => name).filter((name) => this.isUp(name) && !this.isAlone(name));
  }

  #has(fault: 'downDatabases' | 'splitDatabases' | 'rejoinedDatabases', member: string): boolean {
    return this.#state.faults[fault].has(`${this.#database.name}/${member}`);
  }
}
