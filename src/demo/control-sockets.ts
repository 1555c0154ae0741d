import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type DemoInstance, instances } from './rack.ts';
import { listen } from './server.ts';
import type { RackState } from './state.ts';
import type { SimulatedSystem } from './system.ts';

interface Service {
  /** Matches the names of the instances in which the service runs. */
  readonly instanceNames: RegExp;
  /** Returns the response to a command; undefined if the service is not running. */
  readonly answer: (instance: DemoInstance, command: string) => string | undefined;
}

/** Opens one unix socket per instance. Each accepts one command per connection, as unbound, NSD and HAProxy do. */
export async function startControlSockets(
  state: RackState,
  { answer, instanceNames }: Service,
): Promise<SimulatedSystem> {
  const folder = await mkdtemp(join(tmpdir(), 'rackwatch-control-'));
  const serviceInstances = instances.filter(({ name }) => instanceNames.test(name));
  const pathOf = ({ name }: DemoInstance) => join(folder, name);
  const servers = await Promise.all(
    serviceInstances.map((instance) => {
      const server = createControlServer((command) =>
        state.isRunning(instance) ? answer(instance, command) : undefined,
      );
      return listen(server, pathOf(instance), () => state.isSilent(instance));
    }),
  );
  return {
    config: {
      servers: serviceInstances.map((instance) => {
        const { home: member, name, project } = instance;
        return { name, project, member, socket: pathOf(instance) };
      }),
    },
    close: async () => {
      await Promise.all(servers.map((server) => server.close()));
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Formats statistics as unbound and NSD do: one `name=value` per line. */
export const formatStatistics = (values: Readonly<Record<string, number>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name}=${value}\n`)
    .join('');

const createControlServer = (answer: (command: string) => string | undefined) =>
  createServer((socket) => {
    let text = '';
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => {
      text += chunk.toString('utf8');
      if (text.endsWith('\n')) socket.end(answer(text.trim()) ?? '');
    });
  });
