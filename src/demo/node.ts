import { createServer } from 'node:http';
import { hostMetricLines } from './host-metrics.ts';
import { members } from './rack.ts';
import { listen } from './server.ts';
import type { RackState } from './state.ts';
import type { SimulatedSystem } from './system.ts';

/** Simulates node_exporter on each member. */
export async function startNode(state: RackState): Promise<SimulatedSystem> {
  const exporters = await Promise.all(members.map(({ name }) => startExporter(name, state)));
  return {
    config: { targets: exporters.map(({ target }) => target) },
    close: async () => void (await Promise.all(exporters.map(({ close }) => close()))),
  };
}

async function startExporter(member: string, state: RackState) {
  const server = createServer((_request, response) => {
    response.setHeader('Content-Type', 'text/plain; version=0.0.4; charset=utf-8');
    response.end(`${hostMetricLines(member, state).join('\n')}\n`);
  });
  server.keepAliveTimeout = 0;
  const { close, port } = await listen(server, 0, () => !state.isReachable(member));
  return { target: { member, url: `http://127.0.0.1:${port}/metrics` }, close };
}
