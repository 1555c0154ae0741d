import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export interface SunkRequest {
  readonly url: string;
  readonly authorization: string | undefined;
  readonly body: string;
}

/** Slack and Telegram expect `ok`, and Telegram also the sent message. */
export const ANSWER = JSON.stringify({ ok: true, result: { message_id: 1, chat: { id: 1 } } });

/** Records and accepts every request, unless `faults` has the first part of its path. */
export async function openHttpSink(host = '127.0.0.1') {
  const requests: SunkRequest[] = [];
  const faults = new Map<string, number | 'hangs'>();
  const server = createServer(async (request, response) => {
    const fault = faults.get(request.url?.split('/')[1] ?? '');
    if (fault === 'hangs') return;
    if (fault) return void response.writeHead(fault, { connection: 'close' }).end();
    requests.push({ url: request.url ?? '', authorization: request.headers.authorization, body: await text(request) });
    response.writeHead(200, { 'content-type': 'application/json', connection: 'close' }).end(ANSWER);
  });
  await once(server.listen(0, host), 'listening');
  return {
    url: `http://${host}:${(server.address() as AddressInfo).port}`,
    requests,
    faults,
    close: () => void server.close(),
  };
}
