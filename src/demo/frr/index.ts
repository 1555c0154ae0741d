import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createExecApi } from '../exec-server.ts';
import { instances } from '../rack.ts';
import { goSilent, listen } from '../server.ts';
import type { RackState } from '../state.ts';
import type { SimulatedSystem } from '../system.ts';
import { answer, daemonNames, daemonOf } from './answers.ts';
import { type DemoRouter, RoutingModel, routers } from './model.ts';
import { runVtysh } from './vtysh.ts';

/** Starts the three routers. rackwatch reads two through vty sockets, and the third by running vtysh through LXD. */
export async function startFrr(state: RackState): Promise<SimulatedSystem> {
  const model = new RoutingModel(state);
  const folder = await mkdtemp(join(tmpdir(), 'rackwatch-frr-'));
  const lxdSocket = join(folder, 'lxd.socket');
  const execApi = createExecApi({ state, run: (instance, argv) => runVtysh(model, instance, argv) });
  const servers = [await listen(execApi, lxdSocket)];
  const routerConfigs: object[] = [];
  for (const router of routers) {
    const { instance, name } = router;
    if (router === routers.at(-1)) {
      const lxd = { project: instance.project, instance: name, endpoints: [`unix://${lxdSocket}`] };
      routerConfigs.push({ name, lxd });
      continue;
    }
    const socketFolder = join(folder, name);
    await mkdir(socketFolder);
    for (const daemon of daemonNames)
      servers.push(await listen(createVtyServer(model, router, daemon), join(socketFolder, `${daemon}.vty`)));
    routerConfigs.push({ name, sockets: socketFolder });
  }
  return {
    config: {
      routers: routerConfigs,
      roles: { transit: ['CORE'], host: ['HOSTS'] },
      prefixes: [...new Set(instances.flatMap(({ externalRoute }) => externalRoute ?? []))],
    },
    close: async () => {
      await Promise.all(servers.map((server) => server.close()));
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Serves the vty socket of a daemon. Commands end with a NUL byte. A stopped daemon closes its connections. */
const createVtyServer = (model: RoutingModel, router: DemoRouter, daemon: string): Server =>
  createServer((socket) => {
    const isSilent = () => model.state.isSilent(router.instance);
    let received = '';
    socket.on('error', () => socket.destroy());
    socket.setEncoding('utf8').on('data', (text: string) => {
      if (isSilent()) return goSilent(socket, isSilent);
      if (!model.isRunning(router) || !model.isDaemonRunning(router, daemon)) return void socket.destroy();
      const commands = (received + text).split('\0');
      received = commands.pop() as string;
      for (const command of commands) {
        const targetDaemon = daemonOf(command) ?? daemon;
        const [reply, status] =
          targetDaemon === daemon ? answer(model, router, command) : [`% Unknown command: ${command}\n`, 2];
        socket.write(Buffer.concat([Buffer.from(reply), Buffer.from([0, 0, 0, status])]));
      }
    });
  });
