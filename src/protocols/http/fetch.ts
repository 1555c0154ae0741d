import { Agent, fetch, Pool, type RequestInit, type Response } from 'undici';
import { createConnector } from '../tls/connector.ts';

const dispatcher = new Agent({
  factory: (origin) => new Pool(origin, { allowH2: false, connect: createConnector(String(origin)) }),
});

/** The global `fetch` does not trust the CAs of the host. */
export const fetchUrl = (url: string, init: RequestInit): Promise<Response> => fetch(url, { ...init, dispatcher });
