import { Socket } from 'node:net';
import { vi } from 'vitest';
import { instances, networks, projects } from '../../../src/demo/rack.ts';
import { SourceError } from '../../../src/engine/errors.ts';
import { HttpClient, type HttpRequest } from '../../../src/protocols/http/client.ts';
import { IpmiClient } from '../../../src/protocols/ipmi/client.ts';
import { SnmpClient } from '../../../src/protocols/snmp/client.ts';
import { ExecTransport } from '../../../src/protocols/vty/exec-transport.ts';
import { SocketTransport } from '../../../src/protocols/vty/socket-transport.ts';

export const failures = ['fails', 'is too late'] as const;

export interface Disturbance {
  readonly kind: string;
  readonly failure: (typeof failures)[number];
}

/** What rackwatch sends. A kind is a request without the names of the things that it asks for. */
export class Requests {
  readonly kinds = new Set<string>();
  disturbance: Disturbance | undefined;
  /** Number of disturbed requests. */
  hits = 0;
  /** While this is set, it repeats the answers of LXD, which would take most of the time. The cluster must not change. */
  answers: Map<string, unknown> | undefined;

  failureOf(kind: string): Disturbance['failure'] | undefined {
    this.kinds.add(kind);
    if (this.disturbance?.kind !== kind) return undefined;
    this.hits++;
    return this.disturbance.failure;
  }
}

const names = new Set([...projects, ...[...instances, ...networks].map(({ name }) => name)]);

function kindOfHttp({ method = 'GET', path }: HttpRequest): string {
  const { pathname, searchParams } = new URL(path, 'http://server');
  const segments = pathname.split('/');
  const isName = (segment: string, index: number) =>
    index > 2 &&
    (names.has(segment) || /\d/.test(segment) || (index === 3 && /^(networks|storage-pools)$/.test(segments[2] ?? '')));
  const query = [...searchParams].map(([key, value]) => (key === 'recursion' ? `${key}=${value}` : key));
  return [method, segments.map((segment, index) => (isName(segment, index) ? '*' : segment)).join('/'), ...query].join(
    ' ',
  );
}

/** The request in the text protocols: JSON-RPC of OVN, and the control channels of HAProxy, NSD and unbound. */
function kindOfText(text: string): string | undefined {
  const method = /^\{.*?"method":"([^"]+)"/.exec(text)?.[1];
  if (method) return `JSON-RPC ${method}`;
  return /^(show |UBCT|NSDCT|@).*\n$/.test(text) ? text.trim().replace(/ \S*\/.*/, ' *') : undefined;
}

/** Clients of UDP give up after their retries, and others at their signal. */
const timeOut = (signal: AbortSignal, afterMs = 60_000): Promise<never> =>
  new Promise((_, reject) => {
    const fail = () => {
      signal.removeEventListener('abort', fail);
      reject(new SourceError('timeout', 'timed out'));
    };
    setTimeout(fail, signal.aborted ? 0 : afterMs);
    signal.addEventListener('abort', fail);
  });

const failWith = (code: SourceError['code']) => Promise.reject(new SourceError(code, 'the request has failed'));

/** The answer of a busy LXD. Other clients only read its status. */
const busyResponse = async () => ({
  status: 500,
  headers: { 'content-type': 'application/json' },
  body: Buffer.from('{"type":"error","error":"database is locked","error_code":500}'),
  requestedAt: Date.now(),
  respondedAt: Date.now(),
});

/** Replaces the method through which each protocol sends. `vi.restoreAllMocks` ends that. */
export function interceptRequests(): Requests {
  const requests = new Requests();
  type Outcomes = { readonly kind: string | undefined; readonly id?: string | undefined } & Record<
    Disturbance['failure'],
    () => unknown
  >;
  function intercept<K extends string, T extends Record<K, (...args: never) => unknown>>(
    prototype: T,
    method: K,
    describe: (self: T, ...args: Parameters<T[K]>) => Outcomes,
  ): void {
    const original = prototype[method];
    const spy = vi.spyOn(prototype as unknown as Record<string, (...args: unknown[]) => unknown>, method as string);
    spy.mockImplementation(function (this: T, ...args) {
      // A spy would keep all requests and responses.
      spy.mockClear();
      const outcomes = describe(this, ...(args as Parameters<T[K]>));
      const failure = outcomes.kind === undefined ? undefined : requests.failureOf(outcomes.kind);
      if (failure) return outcomes[failure]();
      const answer = requests.answers?.get(outcomes.id ?? '') ?? Reflect.apply(original, this, args);
      if (outcomes.id) requests.answers?.set(outcomes.id, answer);
      return answer;
    });
  }
  intercept(HttpClient.prototype, 'request', ({ endpoint }, request) => ({
    id: endpoint.startsWith('https:') && !request.signal.aborted ? endpoint + request.path : undefined,
    kind: kindOfHttp(request),
    fails: busyResponse,
    'is too late': () => timeOut(request.signal),
  }));
  for (const { prototype } of [SocketTransport, ExecTransport])
    intercept(prototype as Pick<SocketTransport, 'run'>, 'run', (_, { text }, signal) => ({
      kind: text.replaceAll(/\S*[.:]\S*|eth\S+/g, '*'),
      fails: () => failWith('protocol'),
      'is too late': () => timeOut(signal),
    }));
  const overUdp = (kind: string, signal: AbortSignal) => ({
    kind,
    fails: () => failWith('unavailable'),
    'is too late': () => timeOut(signal, 3000),
  });
  intercept(IpmiClient.prototype, 'request', (_, { command, netFn }, signal) =>
    overUdp(`IPMI ${netFn.toString(16)}h ${command.toString(16)}h`, signal),
  );
  intercept(SnmpClient.prototype, 'get', (_, [oid], signal) => overUdp(`SNMP get ${oid}`, signal));
  intercept(SnmpClient.prototype, 'walk', (_, columns, signal) =>
    overUdp(`SNMP walk ${Object.entries(columns)[0]?.join(' ')}`, signal),
  );
  intercept(Socket.prototype, 'write', (socket, data) => ({
    // Accepted connections have a `server`.
    kind: Reflect.get(socket, 'server') ? undefined : kindOfText(String(data)),
    fails: () => socket.destroy(Object.assign(new Error('read ECONNRESET'), { code: 'ECONNRESET' })),
    'is too late': () => true,
  }));
  return requests;
}
