import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { request } from 'undici';
import { views } from '../../dist/ui/routes.js';
import { median } from './cost.mjs';
import { exactCpuMsOf } from './process.mjs';
import { scaled } from './short.mjs';
import { measureUsageTable } from './usage.mjs';

const MEMBERS = [3, scaled(30, 4)];
const MAX_GROWTH = 12;

/** Number of requests to the large cluster before and during the measurement. */
const READS = { warmUp: scaled(2, 0), rounds: scaled(5, 1) };
const REQUESTS = { warmUp: scaled(3, 0), rounds: scaled(5, 1) };
const PREFLIGHTS = { warmUp: scaled(30, 0), rounds: scaled(15, 1) };
/** A yes waits until the manager of Ceph has collected again. */
const CONFIRMATIONS = { warmUp: 0, rounds: scaled(1, 0) };

/** An address for each page that has parameters. */
const examples = {
  '/faults/:alert': '/faults/Outage?outage=server.abydos',
  '/servers/:name': '/servers/abydos',
  '/instances/:project/:name': '/instances/web/blog',
  '/pools/:name': '/pools/ssd',
  '/ceph-pools/:name': '/ceph-pools/lxd-ssd',
  '/osds/:name': '/osds/5',
  '/networks/:project/:name': '/networks/web/web',
  '/routers/:name': '/routers/frr2',
  '/switches/:name': '/switches/sw01',
  '/search': '/search?q=web',
};

/** Lacks `/probe`, which reads one BMC outside of the cluster. */
const paths = [
  ...Object.keys(views).map((route) => examples[route] ?? route),
  ...['/?without=abydos', '/live', '/runbooks/README', '/assets/style.css'],
  ...['/api/verdict', '/api/usage', '/service-discovery/lxd', '/config', '/-/healthy', '/-/ready'],
];

/**
 * Divides the CPU time of scrapes and routes for 30 members and 630 instances by that for the reference cluster. Each
 * size has one process for the simulated cluster, and one for rackwatch, which is the only one that counts.
 */
export async function run(report) {
  const monitors = [];
  const compare = async (name, counts, measure) => report(name, ...(await measureGrowth(monitors, counts, measure)));
  try {
    for (const members of MEMBERS) monitors.push(await startMonitor(members));
    await compare('a scrape that reads all targets', READS, ({ get }) => get('/metrics'));
    for (const { send } of monitors) await send('keep');
    await compare('a scrape of cached results', REQUESTS, ({ get }) => get('/metrics'));
    await compare('preflight for all members', PREFLIGHTS, async ({ send }) => {
      await send('renew');
      return { cpuMs: await send('askAll') };
    });
    for (const path of paths) await compare(path, REQUESTS, ({ get, send }) => send('renew').then(() => get(path)));
    const preflight = '/api/preflight?member=abydos';
    if (CONFIRMATIONS.rounds > 0) await compare(preflight, CONFIRMATIONS, ({ get }) => get(preflight));
  } finally {
    for (const { stop } of monitors) await stop();
  }
  await measureUsageTable(report);
}

/** Returns the arguments of `report` after the name. */
async function measureGrowth(monitors, { rounds, warmUp }, measure) {
  // Both see the same amount of data. Otherwise, V8 would only optimize for the large cluster, which hides growth.
  for (const [index, monitor] of monitors.entries())
    for (let round = 0; round < (warmUp * MEMBERS[1]) / MEMBERS[index]; round++) await measure(monitor);
  const results = monitors.map(() => []);
  // Alternates, so that other load affects both.
  for (let round = 0; round < rounds; round++)
    for (const [index, monitor] of monitors.entries()) results[index].push(await measure(monitor));
  const [small, large] = results.map((all) => median(all.map(({ cpuMs }) => cpuMs)));
  const [smallBytes, largeBytes] = results.map((all) => all.at(-1).bytes);
  const output = smallBytes ? `, ${(largeBytes / smallBytes).toFixed(1)} times the bytes` : '';
  return [large / small, 'times', `${small.toFixed(1)} and ${large.toFixed(1)} ms${output}`, MAX_GROWTH];
}

async function startMonitor(members) {
  const rack = start('fleet-rack.mjs', { members });
  const monitor = start('growth-monitor.mjs', await rack.receive());
  const url = await monitor.receive();
  return {
    async get(path) {
      const before = exactCpuMsOf(monitor.child.pid);
      const bytes = await countBytes(url, path);
      return { bytes, cpuMs: exactCpuMsOf(monitor.child.pid) - before };
    },
    send(command) {
      monitor.child.send(command);
      return monitor.receive();
    },
    async stop() {
      await monitor.stop();
      await rack.stop();
    },
  };
}

/** Reads a response, or the first event of a stream. */
async function countBytes(url, path) {
  const { body, headers, statusCode } = await request(url + path, { headersTimeout: 0 });
  if (statusCode !== 200) throw new Error(`${path}: status ${statusCode}`);
  let bytes = 0;
  for await (const chunk of body) {
    bytes += chunk.length;
    if (headers['content-type'] === 'text/event-stream' && chunk.at(-1) === 0x0a) break;
  }
  return bytes;
}

/** The program must exit when its parent disconnects. */
function start(file, argument) {
  const child = fork(join(import.meta.dirname, file), [JSON.stringify(argument)], { execArgv: ['--expose-gc'] });
  const exited = once(child, 'exit');
  return {
    child,
    async receive() {
      const [message] = await Promise.race([once(child, 'message'), exited.then(() => [])]);
      if (message === undefined) throw new Error(`${file} has exited`);
      return message;
    },
    async stop() {
      if (child.connected) child.disconnect();
      await exited;
    },
  };
}
