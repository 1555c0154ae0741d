import { createServer as createHttpServer } from 'node:http';
import { createServer, type Server } from 'node:net';
import { voters } from '../rack.ts';
import { listen, type RunningServer } from '../server.ts';
import type { RackState } from '../state.ts';
import type { SimulatedSystem } from '../system.ts';
import { CephCluster } from './cluster.ts';
import { renderCollections, renderMetrics } from './metrics.ts';

/** The banner and feature bits that a monitor sends when a client connects to its v2 port. */
const monitorBanner = Buffer.from('ceph v2\n\x10\0\x01\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0', 'latin1');

/** Starts a manager and a monitor for each member in `voters`. */
export async function startCeph(state: RackState): Promise<SimulatedSystem> {
  const cluster = new CephCluster(state);
  const servers: RunningServer[] = [];
  const managers: string[] = [];
  const monitors: { name: string; addresses: string[] }[] = [];
  const renderText = createMetricsRenderer(cluster);
  for (const { name } of voters) {
    const isSilent = () => !state.isReachable(name);
    const manager = await listen(createManager(name, renderText), 0, isSilent);
    const monitor = await listen(createMonitor(cluster, name), 0, isSilent);
    servers.push(manager, monitor);
    managers.push(`http://127.0.0.1:${manager.port}`);
    monitors.push({ name, addresses: [`v2:127.0.0.1:${monitor.port}`] });
  }
  return {
    config: { managers, monitors, pool_defaults: { failure_domain: 'host', min_size: 2 } },
    close: async () => void (await Promise.all(servers.map((server) => server.close()))),
  };
}

/**
 * A standby manager returns an empty body. Without a quorum, the active manager keeps returning its last metrics. It
 * counts collections as long as one monitor runs.
 */
function createMetricsRenderer(cluster: CephCluster): (member: string) => string {
  let lastText = '';
  let collections = '';
  return (member) => {
    if (cluster.activeManager !== member) return '';
    if (cluster.hasQuorum || lastText === '') lastText = renderMetrics(cluster, member);
    if (cluster.monitorMembers.length > 0 || collections === '') collections = renderCollections(cluster, member);
    return lastText + collections;
  };
}

const createManager = (member: string, renderText: (member: string) => string): Server =>
  createHttpServer(({ url }, response) => {
    if (url !== '/metrics') response.writeHead(404).end();
    else response.writeHead(200, { 'content-type': 'text/plain;charset=utf-8' }).end(renderText(member));
  });

const createMonitor = (cluster: CephCluster, member: string): Server =>
  createServer((socket) => {
    socket.on('error', () => {});
    if (cluster.monitorMembers.includes(member)) socket.write(monitorBanner);
    else socket.destroy();
  });
