import * as z from 'zod';
import { asFailure, describeExit, Failure, NotYet, parseJson, retry, SHORT_MS } from './attempts.ts';
import type { Host } from './host.ts';

/** A connection has ended after the request was sent. The clients only report texts, and no status codes. */
export const droppedConnection = /\bEOF\b|connection (reset|closed)|closed by remote|broken pipe|timed out after/i;

const temporaryErrors = [
  droppedConnection,
  /unable to connect|connection refused|no route to host|is unreachable|(i\/o|handshake) timeout|deadline exceeded|unix\.socket/i,
  // The daemon starts or stops, or its database elects a leader.
  /(not|n't) ready yet|setup in progress|is starting up|is shutting down|appear to be started|have not started yet/i,
  /no available \w+ leader|not leader|leadership lost|bad connection|database is locked/i,
  // A member that has just started has had no heartbeat yet.
  /missing event connection|is (currently )?offline|peer node \S+ is down|(cluster|member) (is )?unavailable/i,
];

/** An instance has its own timeouts and connections. Another attempt would only stop it again. */
const instanceError = /failed (to start|starting) instance/i;

const toFailure = (text: string): Failure =>
  !instanceError.test(text) && temporaryErrors.some((pattern) => pattern.test(text))
    ? new NotYet(text)
    : new Failure(text);

/** Other failed reads are repeated once the server has answered, because a daemon that starts has many errors. */
const finalReadError = /not (found|implemented|authorized)|forbidden/i;

const operationSchema = z.object({ id: z.string(), status_code: z.number(), err: z.string().optional() });
const SUCCESS = 200;
const MAX_POLL_SECONDS = 20;

export type Api = ReturnType<typeof createApi>;

/** The REST API of LXD or Incus. `lxc query` or `incus query` carries the requests, with the operator's credentials. */
export function createApi(host: Host, client: string) {
  let hasAnswered = false;

  async function call(...args: readonly string[]): Promise<string> {
    const exit = await host.run([client, ...args], SHORT_MS);
    if (exit.status !== 0) throw toFailure(describeExit(exit));
    hasAnswered = true;
    return exit.stdout;
  }

  const send = (method: string, path: string, body?: object) =>
    call('query', '-X', method, ...(body ? ['-d', JSON.stringify(body)] : []), path);

  const getOnce = async <T>(path: string, schema: z.ZodType<T>) => parseJson(schema, await send('GET', path), path);

  /** Undefined if the server has forgotten the operation, as it does five seconds after its end. */
  async function poll(id: string, leftMs: number) {
    const path = `/1.0/operations/${id}`;
    const seconds = Math.min(MAX_POLL_SECONDS, Math.floor(leftMs / 1000) + 1);
    const waited = await getOnce(`${path}/wait?timeout=${seconds}`, operationSchema).catch(asFailure);
    if (!(waited instanceof Failure)) return waited;
    // Some releases return an error both for a failed operation and for one that continues after the timeout.
    const current = await getOnce(path, operationSchema).catch(asFailure);
    if (!(current instanceof Failure)) return current;
    if (current instanceof NotYet) throw current;
    if (waited instanceof NotYet || /^(operation )?not found$/im.test(waited.message)) return undefined;
    throw waited;
  }

  return {
    send,
    getOnce,

    get: <T>(path: string, schema: z.ZodType<T>) =>
      retry(host, SHORT_MS, () =>
        getOnce(path, schema).catch((error: unknown) => {
          const { message } = asFailure(error);
          throw hasAnswered && !finalReadError.test(message) ? new NotYet(message) : new Failure(message);
        }),
      ),

    /** Starts an operation and waits for its end. Returns false if its result is unknown. @throws if it fails */
    async operate(method: string, path: string, body: object, limitMs: number): Promise<boolean> {
      const endMs = host.monotonic() + limitMs;
      const { id } = parseJson(operationSchema, await send(method, path, body), path);
      do {
        const operation = await retry(host, endMs - host.monotonic(), (leftMs) => poll(id, leftMs));
        if (operation === undefined || operation.status_code === SUCCESS) return operation !== undefined;
        if (operation.status_code > SUCCESS) throw toFailure(operation.err || 'the operation was cancelled');
      } while (host.monotonic() < endMs);
      throw new Failure(`the operation ${id} is still running at the end of --wait`);
    },
  };
}
