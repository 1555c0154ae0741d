import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';

const TIMEOUT_HEADER = 'x-prometheus-scrape-timeout-seconds';

export interface ScrapeRelay {
  readonly port: number;
  close(): Promise<void>;
}

interface Answer {
  readonly status: number;
  readonly type: string;
  readonly body: Buffer;
}

/**
 * A proxy that answers each request immediately with rackwatch's previous response to the same URL, and then requests
 * the next one. Accelerated scenarios have a scrape timeout of 1.5 s. Without the proxy, a slow machine misses this
 * timeout, and the alerts on failed scrapes fire. With it, a slow machine only delays the data.
 * @param port local port of rackwatch
 */
export async function startScrapeRelay(port: number): Promise<ScrapeRelay> {
  const answers = new Map<string, Answer>();
  const refreshes = new Map<string, Promise<Answer>>();
  const refresh = (url: string, timeout: string): Promise<Answer> => {
    const running = refreshes.get(url);
    if (running) return running;
    const started = request(`http://127.0.0.1:${port}${url}`, timeout).then((answer) => {
      answers.set(url, answer);
      refreshes.delete(url);
      return answer;
    });
    refreshes.set(url, started);
    return started;
  };
  const answerTo = async ({ headers, url = '' }: IncomingMessage): Promise<Answer> => {
    const next = refresh(url, String(headers[TIMEOUT_HEADER] ?? ''));
    return answers.get(url) ?? next;
  };
  // The first read takes longest, because it opens all connections.
  await refresh('/metrics', '60');
  const server = createServer(async (incoming, response) => {
    const { body, status, type } = await answerTo(incoming);
    response.writeHead(status, { 'content-type': type }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    close: async () => {
      server.close();
      server.closeAllConnections();
      await Promise.all(refreshes.values());
    },
  };
}

const unavailable = (reason: string): Answer => ({ status: 503, type: 'text/plain', body: Buffer.from(reason) });

async function request(url: string, timeout: string): Promise<Answer> {
  try {
    const response = await fetch(url, { headers: { [TIMEOUT_HEADER]: timeout, 'accept-encoding': 'identity' } });
    const body = Buffer.from(await response.arrayBuffer());
    return { status: response.status, type: response.headers.get('content-type') ?? 'text/plain', body };
  } catch (error) {
    return unavailable(String(error));
  }
}
