import { once } from 'node:events';
import { createServer, type RequestListener, type ServerResponse } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { afterEach } from 'vitest';
import { createBoard } from '../../../../src/demo/bmc/board.ts';
import { buildResources } from '../../../../src/demo/bmc/redfish-resources.ts';
import { createRedfishServer } from '../../../../src/demo/bmc/redfish-server.ts';
import { RedfishBmc, type RedfishBmcOptions } from '../../../../src/sources/bmc/hardware/redfish-bmc.ts';
import { clockOf } from '../../clock.ts';
import { PASSWORD } from './simulated.ts';

type Resources = Record<string, object>;

interface Identity {
  readonly cert: string;
  readonly key: string;
}

/**
 * A BMC over HTTP, or HTTPS with an identity, with the resources of a simulated board or given ones. Changes of
 * `resources` and `faults` apply to the next request.
 */
export async function startRedfish(options: Partial<RedfishBmcOptions> = {}, identity?: Identity, tree?: Resources) {
  const board = createBoard('test');
  const resources: Resources = {};
  const faults = new Map<string, (response: ServerResponse) => void>();
  const log: string[] = [];
  let open = 0;
  let mostOpen = 0;
  const healthy = createRedfishServer({
    user: 'monitor',
    password: PASSWORD,
    resources: () => ({ ...(tree ?? buildResources(board)), ...resources }),
  });
  const answer: RequestListener = (request, response) => {
    log.push(`${request.method} ${request.url}`);
    mostOpen = Math.max(mostOpen, ++open);
    response.on('close', () => open--);
    const fault = faults.get(request.url ?? '') ?? faults.get((request.url ?? '').replace(/\?.*$/, ''));
    if (fault) fault(response);
    else healthy.emit('request', request, response);
  };
  const server = identity ? createTlsServer(identity, answer) : createServer(answer);
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const clock = { time: 0 };
  const bmc = new RedfishBmc({
    origin: `${identity ? 'https' : 'http'}://127.0.0.1:${(server.address() as AddressInfo).port}`,
    user: 'monitor',
    password: () => PASSWORD,
    authentication: 'basic',
    maxBodyBytes: 1_000_000,
    clock: clockOf(() => clock.time),
    ...options,
  });
  const close = async () => {
    await bmc.close();
    server.closeAllConnections();
    server.close();
  };
  return { board, bmc, clock, close, faults, log, resources, mostAtOnce: () => mostOpen };
}

export type RedfishFake = Awaited<ReturnType<typeof startRedfish>>;

export const V = '/redfish/v1';
export const link = (path: string) => ({ '@odata.id': path });
export const ok = { State: 'Enabled', Health: 'OK' };

/** Like `startRedfish` with additional resources, but closes the server after each test. */
export function useRedfish() {
  let running: RedfishFake | undefined;
  afterEach(() => running?.close());
  return async (resources: Record<string, object>): Promise<RedfishFake> => {
    running = await startRedfish();
    Object.assign(running.resources, resources);
    return running;
  };
}
