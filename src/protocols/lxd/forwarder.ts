import { codeOf, SourceError } from '../../engine/errors.ts';
import { AnyServer } from './any-server.ts';
import { LxdServer, type Query, type ServerDescription, type ServerOptions } from './server.ts';

/**
 * Sends the requests for one member to other daemons, which forward them (`?target=`). It has its own connections,
 * because a daemon holds each request for a dead member for ten seconds or longer.
 */
export class Forwarder extends AnyServer {
  readonly #member: string;
  readonly #options: Omit<ServerOptions, 'endpoint'>;
  readonly #listEndpoints: () => readonly string[];
  readonly #servers = new Map<string, LxdServer>();

  /** @param listEndpoints returns the current addresses of the daemons, the most promising one first */
  constructor(member: string, options: Omit<ServerOptions, 'endpoint'>, listEndpoints: () => readonly string[]) {
    super([]);
    this.#member = member;
    this.#options = options;
    this.#listEndpoints = listEndpoints;
  }

  /** The endpoint that answered last. */
  get endpoint(): string | undefined {
    return this.preferredEndpoint;
  }

  protected override get discoveredServers(): readonly LxdServer[] {
    return this.#listEndpoints().map((endpoint) => {
      const server = this.#servers.get(endpoint) ?? new LxdServer({ ...this.#options, endpoint });
      this.#servers.set(endpoint, server);
      return server;
    });
  }

  override get<T>(path: string, signal: AbortSignal, query: Query = {}): Promise<T> {
    return super.get<T>(path, signal, { ...query, target: this.#member }).catch(this.#rethrow);
  }

  override getText(path: string, signal: AbortSignal, query: Query = {}): Promise<Buffer> {
    return super.getText(path, signal, { ...query, target: this.#member }).catch(this.#rethrow);
  }

  override async getServerInfo(signal: AbortSignal, query: Query = {}): Promise<ServerDescription> {
    const { info } = await super.getServerInfo(signal, { ...query, target: this.#member }).catch(this.#rethrow);
    // The response shows the clock of the forwarding daemon.
    return { info, clockOffsetSeconds: undefined };
  }

  /** Whether the member answers this way. A daemon answers an untrusted client itself, whatever the target is. */
  reachesMember(signal: AbortSignal): Promise<boolean> {
    return this.getServerInfo(signal).then(
      ({ info }) => info?.environment?.server_name === this.#member,
      () => false,
    );
  }

  override async close(): Promise<void> {
    await Promise.allSettled([...this.#servers.values()].map((server) => server.close()));
  }

  /** Drops the cause of a failed connection, because checks take a refusal as proof that the member's daemon is down. */
  readonly #rethrow = (error: unknown): never => {
    if (codeOf(error) !== 'connect') throw error;
    throw new SourceError('connect', `cannot connect to the endpoint that forwards requests to ${this.#member}`);
  };
}
