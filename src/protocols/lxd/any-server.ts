import type { WebSocket } from 'ws';
import { codeOf, type ErrorCode } from '../../engine/errors.ts';
import { NotSentError } from '../http/client.ts';
import { withTimeout } from '../with-timeout.ts';
import { ResponseTimes, requestHedged } from './hedged-request.ts';
import { type LxdApi, type LxdServer, type Query, type ServerDescription, withQuery } from './server.ts';

const EVENTS_CONNECT_TIMEOUT_MS = 5000;

/** Each scrape begins with this cheap request. If it is slow, the others will be slow too. */
export const MEMBERS_URL = '/1.0/cluster/members?recursion=1';

/** Sends API requests to any available server of a cluster, starting with the one that answered last. */
export class AnyServer implements LxdApi {
  readonly #configured: readonly LxdServer[];
  readonly #responseTimes = new ResponseTimes();
  readonly #answeredAt = new WeakMap<LxdServer, number>();
  /** Address of the server that answered last. */
  protected preferredEndpoint: string | undefined;

  constructor(configured: readonly LxdServer[]) {
    this.#configured = configured;
  }

  /** Addresses of the servers, in the order in which requests try them. */
  get endpoints(): readonly string[] {
    return this.#candidates().map(({ endpoint }) => endpoint);
  }

  protected get discoveredServers(): readonly LxdServer[] {
    return [];
  }

  /** Addresses that are known to be out of reach. They are tried last. */
  protected get unreachedEndpoints(): readonly string[] {
    return [];
  }

  get<T>(path: string, signal: AbortSignal, query: Query = {}): Promise<T> {
    return this.#request(withQuery(path, query), (server) => server.get<T>(path, signal, query));
  }

  getText(path: string, signal: AbortSignal, query: Query = {}): Promise<Buffer> {
    return this.#request(withQuery(path, query), (server) => server.getText(path, signal, query));
  }

  getServerInfo(signal: AbortSignal, query: Query = {}): Promise<ServerDescription> {
    return this.#request(withQuery('/1.0', query), (server) => server.getServerInfo(signal, query));
  }

  /** For requests that must not be sent twice: tries the next server only if the request was not sent. */
  sendOnce<T>(send: (server: LxdServer) => Promise<T>): Promise<T> {
    return this.#tryInTurn(send, (error) => error instanceof NotSentError);
  }

  /** Tests all configured endpoints, and returns the failed ones with the reason. */
  async probeEndpoints(
    signal: AbortSignal,
  ): Promise<readonly { readonly address: string; readonly code: ErrorCode }[]> {
    const failures = this.#configured.map((server) =>
      server.getServerInfo(signal).then(
        () => [],
        (error: unknown) => [{ address: server.endpoint, code: codeOf(error) }],
      ),
    );
    return (await Promise.all(failures)).flat();
  }

  /** Tries the servers one by one, because only one stream is needed. */
  protected openEvents(signal: AbortSignal): Promise<WebSocket> {
    const query = { type: 'lifecycle,operation', 'all-projects': true };
    return this.#tryInTurn(
      (server) => server.openWebSocket('/1.0/events', withTimeout(signal, EVENTS_CONNECT_TIMEOUT_MS), query),
      () => true,
    );
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.#configured.map((server) => server.close()));
  }

  async #request<T>(url: string, send: (server: LxdServer) => Promise<T>): Promise<T> {
    const { response, server } = await requestHedged(
      this.#candidates(),
      (candidate) => this.#responseTimes.measure(url, send(candidate)),
      Math.max(this.#responseTimes.hedgeDelayMs(url), this.#responseTimes.hedgeDelayMs(MEMBERS_URL)),
      (candidate) => this.#answeredAt.get(candidate),
    );
    this.#answeredAt.set(server, performance.now());
    this.preferredEndpoint = server.endpoint;
    return response;
  }

  /** @throws the first error if all servers fail. An error for which `canRetry` is false is thrown immediately. */
  async #tryInTurn<T>(send: (server: LxdServer) => Promise<T>, canRetry: (error: unknown) => boolean): Promise<T> {
    let firstError: unknown;
    for (const server of this.#candidates()) {
      try {
        return await send(server);
      } catch (error) {
        if (!canRetry(error)) throw error;
        firstError ??= error;
      }
    }
    throw firstError;
  }

  #candidates(): readonly LxdServer[] {
    const servers = new Map(
      [...this.#configured, ...this.discoveredServers].map((server) => [server.endpoint, server]),
    );
    const unreached = new Set(this.unreachedEndpoints);
    const priorityOf = ({ endpoint }: LxdServer) =>
      endpoint === this.preferredEndpoint ? 1 : -Number(unreached.has(endpoint));
    return [...servers.values()].sort((a, b) => priorityOf(b) - priorityOf(a));
  }
}
