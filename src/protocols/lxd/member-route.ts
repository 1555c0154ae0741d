import { waitAtMost } from '../../engine/clock.ts';
import type { Connections } from '../tls/connection-group.ts';
import type { Forwarder } from './forwarder.ts';
import { type LxdApi, LxdServer, type Query, type ServerDescription, type ServerOptions } from './server.ts';

/** A firewall may drop packets silently. The wait for it must leave most of the first cycle for the requests. */
const CONNECT_WAIT_MS = 1000;
/** A daemon needs ten seconds to give up on a dead member, whose own error would then be lost in a timeout. */
const FORWARDING_WAIT_MS = 3000;
const TEST_TIMEOUT_MS = 15_000;
const RETRY_ADDRESS_MS = 60_000;

/** `direct` is final: if an address stops answering, that is a fault. */
export type RouteState = 'unknown' | 'forwarded' | 'direct';

export interface RouteOptions {
  /** For the member's own address. */
  readonly server: ServerOptions;
  readonly forwarder: Forwarder;
  /** Tests whether the member answers through another endpoint. Never rejects. */
  readonly testForwarding: (signal: AbortSignal) => Promise<boolean>;
  readonly state: RouteState;
  readonly onChange: (state: RouteState) => void;
}

/**
 * Sends requests to the address of a member, or through another endpoint if that address has never answered. An address
 * has answered once it has completed a TLS handshake with the cluster's certificate.
 */
export class MemberRoute implements LxdApi {
  readonly server: LxdServer;
  readonly #options: RouteOptions;
  #state: RouteState;
  /** Resolves when the state is no longer unknown. */
  readonly #found = Promise.withResolvers<void>();
  #addressTriedAt = Number.NEGATIVE_INFINITY;
  #runningTest: Promise<void> | undefined;
  #firstTest: Promise<void> | undefined;
  #isClosed = false;

  constructor(options: RouteOptions) {
    this.#options = options;
    this.#state = options.state;
    this.server = new LxdServer({ ...options.server, group: this.#watchHandshakes(options.server.group) });
  }

  get state(): RouteState {
    return this.#state;
  }

  /** The endpoint that has forwarded the last response, while the member is read that way. */
  get forwardedBy(): string | undefined {
    return this.#state === 'forwarded' ? this.#options.forwarder.endpoint : undefined;
  }

  get<T>(path: string, signal: AbortSignal, query?: Query): Promise<T> {
    return this.#request((api) => api.get<T>(path, signal, query));
  }

  getText(path: string, signal: AbortSignal, query?: Query): Promise<Buffer> {
    return this.#request((api) => api.getText(path, signal, query));
  }

  getServerInfo(signal: AbortSignal, query?: Query): Promise<ServerDescription> {
    return this.#request((api) => api.getServerInfo(signal, query));
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.allSettled([this.server.close(), this.#options.forwarder.close()]);
  }

  #request<T>(send: (api: LxdApi) => Promise<T>): Promise<T> {
    if (this.#state === 'direct') return send(this.server);
    if (this.#state === 'unknown') return this.#findRoute(send);
    this.#retryAddress();
    return send(this.#options.forwarder);
  }

  /** If the member answers in neither way, this throws the error of its own address. */
  async #findRoute<T>(send: (api: LxdApi) => Promise<T>): Promise<T> {
    this.#addressTriedAt = performance.now();
    const direct = send(this.server);
    const ended = direct.catch(() => undefined);
    await waitAtMost(Promise.race([this.#found.promise, ended]), CONNECT_WAIT_MS);
    if (this.#state === 'unknown' && !this.#isClosed) {
      this.#runningTest ??= this.#testForwarding();
      // Only the first test is awaited, so that a dead member does not delay every scrape.
      this.#firstTest ??= waitAtMost(this.#runningTest, FORWARDING_WAIT_MS);
      await Promise.race([this.#found.promise, Promise.all([ended, this.#firstTest])]);
    }
    return this.#state === 'forwarded' ? send(this.#options.forwarder) : direct;
  }

  async #testForwarding(): Promise<void> {
    const hasAnswered = await this.#options.testForwarding(AbortSignal.timeout(TEST_TIMEOUT_MS));
    this.#runningTest = undefined;
    if (hasAnswered) this.#change('forwarded');
  }

  /** Only the handshake matters, and no request waits for it. */
  #retryAddress(): void {
    if (performance.now() - this.#addressTriedAt < RETRY_ADDRESS_MS) return;
    this.#addressTriedAt = performance.now();
    this.server.get('/', AbortSignal.timeout(TEST_TIMEOUT_MS)).catch(() => undefined);
  }

  #watchHandshakes(group: Connections | undefined): Connections {
    return {
      add: (endpoint, socket) => {
        group?.add(endpoint, socket);
        this.#change('direct');
      },
      // Outside of the cluster network, another machine can have this address. It must not close the other connections.
      refuse: (endpoint) => {
        if (this.#state === 'direct') group?.refuse(endpoint);
      },
    };
  }

  #change(state: RouteState): void {
    if (this.#state === 'direct' || this.#isClosed) return;
    this.#state = state;
    this.#options.onChange(state);
    this.#found.resolve();
  }
}
