import type { Socket } from 'node:net';
import { Client, errors } from 'undici';

export interface HttpQuestion {
  readonly origin: string;
  readonly method: 'GET' | 'HEAD';
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** The rest of the body is not read. */
  readonly maxBodyBytes: number;
  readonly text?: string | undefined;
}

/** Spares undici a new error for each request. */
const finished = new errors.ClientDestroyedError();

/** Sends one request on an open connection, and follows no redirect. @returns whether the body has the text */
export function askHttp(socket: Socket, question: HttpQuestion, onStatus: (status: number) => void): Promise<boolean> {
  const { headers, maxBodyBytes, method, origin, path, text = '' } = question;
  const client = new Client(origin, {
    pipelining: 0,
    headersTimeout: 0,
    bodyTimeout: 0,
    // undici expects an asynchronous answer, and asks again after a connection has ended.
    connect: (_, done) =>
      queueMicrotask(() => (socket.readable ? done(null, socket) : done(new errors.SocketError('closed'), null))),
  });
  const wanted = Buffer.from(text);
  let [tail, receivedBytes] = [Buffer.alloc(0), 0];
  return new Promise<boolean>((resolve, reject) => {
    client.dispatch(
      { method, path, headers: { 'user-agent': 'rackwatch', accept: '*/*', ...headers } },
      {
        // undici recognises its current interface by this method.
        onRequestStart: () => undefined,
        onResponseStart(_, status) {
          if (status < 200) return;
          onStatus(status);
          if (maxBodyBytes === 0) resolve(false);
        },
        onResponseData(_, chunk) {
          receivedBytes += chunk.length;
          if (text !== '') tail = Buffer.concat([tail.subarray(-wanted.length), chunk]);
          const hasText = text !== '' && tail.includes(wanted);
          if (hasText || receivedBytes >= maxBodyBytes) resolve(hasText);
        },
        onResponseEnd: () => resolve(false),
        onResponseError: (_, error) => reject(error),
      },
    );
  }).finally(() => void client.destroy(finished));
}
