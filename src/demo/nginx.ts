import { createServer } from 'node:http';
import { instances } from './rack.ts';
import { listen } from './server.ts';
import type { RackState } from './state.ts';
import type { SimulatedSystem } from './system.ts';
import { busySecondsToday } from './wave.ts';

const REQUESTS_PER_SECOND = 25;

/** Simulates nginx in the instance www1. Its counters start at midnight. */
export async function startNginx(state: RackState): Promise<SimulatedSystem> {
  const server = createServer((_request, response) => {
    const requests = Math.floor(busySecondsToday('nginx', state.clock.now()) * REQUESTS_PER_SECOND);
    const accepted = Math.ceil(requests / 4);
    response.end(
      `Active connections: 9 \nserver accepts handled requests\n ${accepted} ${accepted} ${requests} \nReading: 0 Writing: 2 Waiting: 7 \n`,
    );
  });
  const www1 = instances.find(({ key }) => key === 'web/www1');
  const { close, port } = await listen(server, 0, () => www1 !== undefined && state.isSilent(www1));
  const url = `http://127.0.0.1:${port}/stub_status`;
  return { config: { servers: [{ name: 'www1', project: 'web', url }] }, close };
}
