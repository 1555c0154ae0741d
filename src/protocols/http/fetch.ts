import { Agent, fetch, Pool, type RequestInit, type Response } from 'undici';
import { createConnector } from '../tls/connector.ts';

let dispatcher: Agent | undefined;

/** The global `fetch` does not trust the CAs of the host. */
export function fetchUrl(url: string, init: RequestInit): Promise<Response> {
  dispatcher ??= new Agent({
    factory: (origin) => new Pool(origin, { allowH2: false, connect: createConnector(String(origin)) }),
  });
  return fetch(url, { ...init, dispatcher });
}
