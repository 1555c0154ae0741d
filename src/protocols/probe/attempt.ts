import { once } from 'node:events';
import { isIP, type Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import { waitAtMost } from '../../engine/clock.ts';
import { askHttp, type HttpQuestion } from './http.ts';
import type { Network } from './network.ts';
import {
  type Attempt,
  describeFailure,
  errorCode,
  failWith,
  isAnswer,
  type Phase,
  type ProbeFailure,
} from './result.ts';
import { startTls } from './tls.ts';

export interface ProbeRequest {
  /** The name or address to connect to. */
  readonly host: string;
  readonly port: number;
  readonly family?: 4 | 6 | undefined;
  /** `name` is the one that the certificate must have. */
  readonly tls?: { readonly name: string; readonly authorities?: SecureContext | undefined } | undefined;
  readonly http?: (HttpQuestion & { acceptsStatus(status: number): boolean }) | undefined;
  /** Any certificate passes, and so does an answer in another protocol. */
  readonly acceptsAnyAnswer?: boolean;
  /** A proxy accepts each connection, and closes it if it does not reach the service. */
  readonly isProxied?: boolean | undefined;
}

/** Time in which a proxy on the server of an instance notices that the port of the instance is closed. */
const PROXY_DELAY_MS = 500;

/** Ends the pending waits of a connection. It is shared, because Node formats the stack trace of each new one. */
const closed = new Error('closed');

/** Tests a target with one new connection. Never rejects. */
export async function attempt(
  request: ProbeRequest,
  network: Network,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Attempt> {
  const connection = new Connection(request, network, timeoutMs);
  const close = () => connection.close();
  signal.addEventListener('abort', close);
  const failure = await connection.run().catch((error: unknown) => connection.explain(errorCode(error)));
  signal.removeEventListener('abort', close);
  close();
  return { ...connection.result, failure };
}

class Connection {
  readonly result: Attempt = { seconds: {} };
  readonly #request: ProbeRequest;
  readonly #network: Network;
  readonly #deadline: number;
  readonly #sockets: Socket[] = [];
  #phase: Phase;
  #phaseStart = performance.now();
  #isClosed = false;

  constructor(request: ProbeRequest, network: Network, timeoutMs: number) {
    this.#request = request;
    this.#network = network;
    this.#phase = isIP(request.host) ? 'connect' : 'resolve';
    this.#deadline = this.#phaseStart + timeoutMs;
  }

  async run(): Promise<ProbeFailure | undefined> {
    const { acceptsAnyAnswer, family = 0, host, http, isProxied, tls } = this.#request;
    const addresses = isIP(host) ? [host] : await this.#wait(this.#network.resolve(host, family));
    if (this.#phase === 'resolve') this.#begin('connect');
    let socket = await this.#connect(addresses);
    if (tls) {
      this.#begin('tls');
      const secure = startTls(socket, tls.name, tls.authorities);
      socket = this.#keep(secure.socket);
      this.result.certificate = await this.#wait(secure.certificate);
      if (!secure.socket.authorized && !acceptsAnyAnswer)
        return describeFailure('certificate', errorCode(secure.socket.authorizationError));
    }
    this.#begin('processing');
    if (http) return this.#ask(socket, http);
    if (isProxied) await waitAtMost(firstBytes(socket), Math.min(PROXY_DELAY_MS, this.#deadline - performance.now()));
    return undefined;
  }

  /** Undefined if the error counts as an answer. */
  async explain(code: string): Promise<ProbeFailure | undefined> {
    const failure = describeFailure(this.#phase, code);
    const { address = '', seconds } = this.result;
    const hasAnswered = isAnswer(code) || (seconds.tls !== undefined && !failure.isTimeout);
    if (this.#request.acceptsAnyAnswer && hasAnswered) return undefined;
    if (failure.step !== 'connect' || failure.isRefused || (await this.#network.canSendTo(address))) return failure;
    return { step: 'connect', reason: 'has no route from this host', isLocal: true };
  }

  close(): void {
    this.#isClosed = true;
    for (const socket of this.#sockets.toReversed()) socket.destroy(closed);
  }

  /** Like a client, falls back to a second address, preferably of the other family. Reports the error of the first. */
  async #connect([first = '', ...others]: readonly string[]): Promise<Socket> {
    const second = others.find((other) => isIP(other) !== isIP(first)) ?? others[0];
    const open = async (address: string, share: number) => {
      if (this.#isClosed) return failWith('ECANCELED');
      const socket = this.#keep(this.#network.connect(address, this.#request.port));
      await this.#wait(once(socket, 'connect'), share);
      this.result.address = address;
      return socket;
    };
    this.result.address = first;
    if (second === undefined) return open(first, 1);
    return open(first, 0.5).catch((error: unknown) => open(second, 1).catch(() => Promise.reject(error)));
  }

  async #ask(socket: Socket, http: NonNullable<ProbeRequest['http']>): Promise<ProbeFailure | undefined> {
    const hasText = await this.#wait(
      askHttp(socket, http, (status) => {
        this.result.status = status;
        this.#begin('transfer');
      }),
    );
    this.#endPhase();
    const { status = 0 } = this.result;
    if (!http.acceptsStatus(status)) return { step: 'status', reason: `returns ${status}` };
    if (hasText || http.text === undefined) return undefined;
    return { step: 'text', reason: `returns ${status} without the expected text` };
  }

  /** @param share of the remaining time */
  async #wait<T>(work: Promise<T>, share = 1): Promise<T> {
    const waitMs = share * Math.max(0, this.#deadline - performance.now());
    const done = await waitAtMost(
      work.then((value) => ({ value })),
      waitMs,
    );
    return done ? done.value : failWith('ETIMEDOUT');
  }

  /** An error after the end of a phase would otherwise end the process. */
  #keep(socket: Socket): Socket {
    this.#sockets.push(socket);
    return socket.on('error', () => undefined);
  }

  #endPhase(): void {
    this.result.seconds[this.#phase] = (performance.now() - this.#phaseStart) / 1000;
  }

  #begin(phase: Phase): void {
    this.#endPhase();
    [this.#phase, this.#phaseStart] = [phase, performance.now()];
  }
}

/** Rejects if the connection ends without data. */
const firstBytes = (socket: Socket): Promise<unknown> =>
  Promise.race([once(socket, 'data'), once(socket, 'end').then(() => failWith('ECONNRESET'))]);
