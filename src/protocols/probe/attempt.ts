import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { isIP, type Socket } from 'node:net';
import { waitAtMost } from '../../engine/clock.ts';
import { WebUrl } from '../http/web-url.ts';
import { readBody } from './body.ts';
import { askHttp, type HttpQuestion } from './http.ts';
import type { Network } from './network.ts';
import { MAX_REDIRECTS, redirectOf, Visit } from './redirects.ts';
import {
  type Attempt,
  describeFailure,
  errorCode,
  failWith,
  isAnswer,
  type Phase,
  type ProbeFailure,
} from './result.ts';
import { firstToExpire, startTls, type TlsQuestion } from './tls.ts';

interface HttpTest extends HttpQuestion {
  /** Only those to its own host name. */
  readonly followsRedirects?: boolean;
  acceptsStatus(status: number, isRedirected: boolean): boolean;
}

export interface ProbeRequest {
  /** The name or address to connect to. */
  readonly host: string;
  readonly port: number;
  readonly family?: 4 | 6 | undefined;
  /** With `http`, it applies to the URLs with `https:`. */
  readonly tls?: TlsQuestion | undefined;
  readonly http?: HttpTest | undefined;
  /** Any certificate passes, and so does an answer in another protocol. */
  readonly acceptsAnyAnswer?: boolean;
  /** A proxy accepts each connection, and closes it if it does not reach the service. */
  readonly isProxied?: boolean | undefined;
}

/** Time in which a proxy on the server of an instance notices that the port of the instance is closed. */
const PROXY_DELAY_MS = 500;

/** Ends the pending waits of a connection. It is shared, because Node formats the stack trace of each new one. */
const closed = new Error('closed');

/** Tests a target with a new connection, and one more for each redirect. Never rejects. */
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
  if (!failure || connection.redirects === 0) return { ...connection.result, failure };
  return { ...connection.result, failure: { ...failure, reason: `redirects to a URL that ${failure.reason}` } };
}

class Connection {
  readonly result: Attempt = { seconds: {} };
  redirects = 0;
  readonly #request: ProbeRequest;
  readonly #network: Network;
  readonly #deadline: number;
  readonly #sockets: Socket[] = [];
  #addresses: readonly string[] = [];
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
    const { family = 0, host, http, isProxied, port, tls } = this.#request;
    this.#addresses = isIP(host) ? [host] : await this.#wait(this.#network.resolve(host, family));
    if (this.#phase === 'resolve') this.#begin('connect');
    if (http) return this.#visit(http);
    const socket = await this.#open(port, tls);
    if ('reason' in socket) return socket;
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
    this.#disconnect();
  }

  #disconnect(): void {
    for (const socket of this.#sockets.splice(0).reverse()) socket.destroy(closed);
  }

  async #open(port: number, tls?: TlsQuestion): Promise<Socket | ProbeFailure> {
    let socket = await this.#connect(port);
    if (tls) {
      this.#begin('tls');
      const secure = startTls(socket, tls);
      socket = this.#keep(secure.socket);
      const { certificate, refusal } = await this.#wait(secure.verification);
      const isRefused = refusal !== undefined && !this.#request.acceptsAnyAnswer;
      this.result.certificate = isRefused ? certificate : firstToExpire([this.result.certificate, certificate]);
      if (isRefused) return describeFailure('certificate', refusal);
    }
    this.#begin('processing');
    return socket;
  }

  #openUrl({ port, protocol }: URL): Promise<Socket | ProbeFailure> {
    return protocol === 'https:' ? this.#open(Number(port || 443), this.#request.tls) : this.#open(Number(port || 80));
  }

  /** Like a client, falls back to a second address, preferably of the other family. Reports the error of the first. */
  async #connect(port: number): Promise<Socket> {
    // A redirect first tries the address that has answered.
    const first = this.result.address ?? this.#addresses[0] ?? '';
    const others = this.#addresses.filter((address) => address !== first);
    const second = others.find((other) => isIP(other) !== isIP(first)) ?? others[0];
    const open = async (address: string, share: number) => {
      if (this.#isClosed) return failWith('ECANCELED');
      const socket = this.#keep(this.#network.connect(address, port));
      await this.#wait(once(socket, 'connect'), share);
      this.result.address = address;
      return socket;
    };
    this.result.address = first;
    if (second === undefined) return open(first, 1);
    return open(first, 0.5).catch((error: unknown) => open(second, 1).catch(() => Promise.reject(error)));
  }

  async #visit(http: HttpTest): Promise<ProbeFailure | undefined> {
    const visit = new Visit(http);
    let question: HttpQuestion = http;
    for (; ; this.redirects++) {
      const { url } = question;
      const socket = await this.#openUrl(url);
      if ('reason' in socket) return socket;
      const response = await this.#wait(askHttp(socket, question));
      const target = http.followsRedirects ? redirectOf(response, url) : undefined;
      if (!target) return this.#judge(response, http);
      if (target === 'invalid' || target.hostname !== url.hostname) {
        this.result.redirectsElsewhere = true;
        if (WebUrl.canParse(String(target))) this.result.redirectTarget = new WebUrl(String(target));
        return this.#judge(response, http);
      }
      if (this.redirects === MAX_REDIRECTS) {
        this.result.status = Number(response.statusCode);
        return { step: 'status', reason: `still redirects after ${MAX_REDIRECTS} steps, as in a loop` };
      }
      question = visit.next(response, url, target);
      this.#disconnect();
      this.#begin('connect');
    }
  }

  async #judge(response: IncomingMessage, http: HttpTest): Promise<ProbeFailure | undefined> {
    const { statusCode: status = 0 } = response;
    this.result.status = status;
    this.#begin('transfer');
    const hasText = await this.#wait(readBody(response, http));
    this.#endPhase();
    const answer = this.result.redirectsElsewhere ? `returns ${status} to another host` : `returns ${status}`;
    if (!http.acceptsStatus(status, this.redirects > 0)) return { step: 'status', reason: answer };
    return hasText ? undefined : { step: 'text', reason: `${answer} without the expected text` };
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
    const { seconds } = this.result;
    seconds[this.#phase] = (seconds[this.#phase] ?? 0) + (performance.now() - this.#phaseStart) / 1000;
  }

  #begin(phase: Phase): void {
    this.#endPhase();
    [this.#phase, this.#phaseStart] = [phase, performance.now()];
  }
}

/** Rejects if the connection ends without data. */
const firstBytes = (socket: Socket): Promise<unknown> =>
  Promise.race([once(socket, 'data'), once(socket, 'end').then(() => failWith('ECONNRESET'))]);
