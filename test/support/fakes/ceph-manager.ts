import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** Response to a request for metrics. */
export type ManagerBehaviour =
  | { readonly kind: 'active'; readonly body: string }
  | { readonly kind: 'standby' | 'starting' | 'html' | 'hang' }
  | { readonly kind: 'redirect'; readonly to: string }
  | { readonly kind: 'status'; readonly status: number; readonly text?: string }
  | { readonly kind: 'cut'; readonly body: string };

export interface FakeManager {
  readonly url: string;
  /** Number of requests for metrics. */
  readonly requests: number;
  behave(behaviour: ManagerBehaviour): void;
  close(): Promise<void>;
}

const html = '<!DOCTYPE html>\n<html><head><title>Ceph Exporter</title></head><body>no cached data</body></html>\n';

/** The Prometheus module of a manager, or a ceph-exporter. */
export async function startFakeManager(initial: ManagerBehaviour): Promise<FakeManager> {
  let behaviour = initial;
  let requests = 0;
  const server = createServer((request, response) => {
    if (request.url === '/metrics') {
      requests++;
      answer(response, behaviour);
    } else response.writeHead(200, { 'content-type': 'text/html' }).end(html);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    get requests() {
      return requests;
    },
    behave: (next) => {
      behaviour = next;
    },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

function answer(response: ServerResponse, behaviour: ManagerBehaviour): void {
  const type = { 'content-type': 'text/plain;charset=utf-8' };
  switch (behaviour.kind) {
    case 'active':
      response.writeHead(200, type).end(behaviour.body);
      break;
    case 'standby':
      response.writeHead(200, { ...type, 'content-length': '0' }).end();
      break;
    case 'starting':
      response.writeHead(503, { 'content-type': 'text/html' }).end(html);
      break;
    case 'html':
      response.writeHead(200, { 'content-type': 'text/html' }).end(html);
      break;
    case 'redirect':
      response.writeHead(303, { location: behaviour.to }).end();
      break;
    case 'status':
      response.writeHead(behaviour.status, { 'content-type': 'text/html' }).end(behaviour.text ?? html);
      break;
    case 'cut':
      response.writeHead(200, { ...type, 'content-length': String(behaviour.body.length) });
      response.write(behaviour.body.slice(0, behaviour.body.length / 2), () => response.destroy());
      break;
    case 'hang':
      break;
  }
}
