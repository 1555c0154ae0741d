import { once } from 'node:events';
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { DemoRack } from '../../src/demo/index.ts';
import { startProgram } from '../cli/program.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { type Build, Installation, type Server, withRack } from './installation.ts';

// record.ts plays these situations with a release, and the tests play them with this checkout.

/** The second process of an installation, which has files of its own. */
const ONLY_BMCS = ['--source', 'bmc'];

/** Both sources are removed from the configuration, and so are missing. The absence of the first one is accepted. */
export const REMOVED_SOURCES: readonly string[] = ['nginx', 'unbound'];

const MISSING_PEER = { source: 'frr', target: 'frr1', kind: 'bgp_peer', name: 'default 192.0.2.99' };

const routes = [
  ...['/', '/?part=storage', '/?without=abydos', '/?kiosk', '/?follow', '/config', '/-/healthy', '/-/ready'],
  ...['/metrics', '/metrics?source=ceph', '/metrics?source=rackwatch', '/metrics?source=bmc&target=abydos'],
  ...['/metrics?source=no-such', '/probe', '/api/verdict', '/api/preflight', '/api/preflight?member=no-such'],
  ...['/service-discovery/lxd', '/service-discovery/lxd?port=9100', '/service-discovery/lxd?port=no-such'],
  ...['/rack', '/servers', '/servers/abydos', '/servers/no-such', '/instances', '/instances/web/blog', '/storage'],
  ...['/pools/local', '/ceph-pools/lxd-ssd', '/osds/5', '/network', '/networks/web/web', '/routers/frr1'],
  ...['/switches/sw01', '/services', '/history', '/monitoring', '/search?q=web', '/assets/style.css'],
  ...['/runbooks', '/runbooks/InstanceDown', '/runbooks/InstanceDown.md'],
  ...['/week', '/week?week=last', '/week?week=2026-W51', '/probes', '/disks', '/instances?show=uptime'],
  ...['/api/events', '/api/report', '/api/report?week=last', '/api/report?week=2026-W51', '/api/report?week=no-such'],
  ...['/servers/abydos?range=week', '/servers/abydos?range=month', '/servers/abydos?range=year'],
  ...['/faults/CephOsdDown?osd=5', '/faults/Outage?outage=no-such', '/faults/no-such'],
];

/** Scrapes until the number of known things is stable, because some collectors continue where the last cycle stopped. */
export async function readEverything({ scrape }: Server): Promise<void> {
  const countThings = async () =>
    [...(await scrape()).matchAll(/^rackwatch_expected_things\{.*\} (\d+)$/gm)].reduce(
      (sum, [, count]) => sum + Number(count),
      0,
    );
  let [previous, current] = [0, await countThings()];
  for (let cycle = 0; cycle < 20 && (current !== previous || cycle < 5); cycle++)
    [previous, current] = [current, await countThings()];
}

/** Monitors the healthy cluster. Reads and writes the state in this folder. */
export const watchHealthy = (build: Build, stateFolder: string): Promise<void> =>
  withRack(build, ({ insights, sources }) => {
    const config = { sources, insights };
    return new Installation(build, stateFolder, config).serve([], readEverything);
  });

/** Causes faults in several parts of the cluster, and returns the configuration. */
function causeFaults({ insights, sources, state: { faults } }: DemoRack) {
  faults.failedSupplies.add('abydos/PS2');
  faults.failingDrives.add('orilla/Disk.Bay.2');
  faults.readings.set('orilla/CPU1 Temp', 91);
  faults.downOsds.add(5);
  faults.slowOps.set(2, 17);
  faults.osdUsedRatios.set(0, 0.87);
  faults.downPeers.add('192.0.2.1');
  faults.fullDisks.set('ci/runner1', 0.95);
  faults.hostMemoryRatios.set('orilla', 0.97);
  const remaining = Object.entries(sources).filter(([name]) => !REMOVED_SOURCES.includes(name));
  return { insights, sources: Object.fromEntries(remaining), expectations: { expected: [MISSING_PEER] } };
}

/** Causes a fault and repairs it, so that only the history and the recent faults have it. */
const watchRepair = (build: Build, stateFolder: string, { insights, sources, state: { faults } }: DemoRack) => {
  const config = { sources, insights };
  return new Installation(build, stateFolder, config).serve([], async (server) => {
    faults.readings.set('langara/System Temp', 82);
    await readEverything(server);
    faults.readings.clear();
    await readEverything(server);
  });
};

/** Continues with the state of `watchHealthy`, until the folder has every kind of file that rackwatch writes. */
export const watchFaults = (build: Build, stateFolder: string): Promise<void> =>
  withRack(build, async (rack) => {
    await watchRepair(build, stateFolder, rack);
    const installation = new Installation(build, stateFolder, causeFaults(rack));
    const accept = async (...args: readonly string[]) => {
      if ((await installation.run('accept', ...args)).code !== 0) throw new Error(`accept ${args.join(' ')} failed`);
    };
    await installation.serve(ONLY_BMCS, readEverything);
    await installation.serve([], async (server) => {
      await readEverything(server);
      await accept('BmcPsuFailed', 'supply.abydos.10.2', '--until', '2999-12-31');
      await server.scrape();
    });
    // No process takes this entry, so its file remains.
    await accept('--name', MISSING_PEER.name);
  });

export interface Restart {
  /** Contains the state after both processes have stopped. */
  readonly stateFolder: string;
  /** Status, media type and path of each route. */
  readonly routes: readonly string[];
  /** Responses and output, by a name of the recording. */
  readonly json: Readonly<Record<string, unknown>>;
}

/** Starts with a copy of the files of `watchFaults`, on a new cluster with the same faults. */
export function restart(build: Build, storedFolder: string): Promise<Restart> {
  const stateFolder = copyWithOtherTimes(storedFolder);
  return withRack(build, async (rack) => {
    const config = causeFaults(rack);
    const installation = new Installation(build, stateFolder, config);
    const readJson = async ({ get }: Server, path: string): Promise<unknown> => (await get(path)).json();
    const readVerdict = (server: Server) => readEverything(server).then(() => readJson(server, '/api/verdict'));
    const verdictOfBmcs = await installation.serve(ONLY_BMCS, readVerdict);
    const { routeLines, ...responses } = await installation.serve([], async (server) => ({
      verdict: await readVerdict(server),
      preflight: await readJson(server, '/api/preflight?member=abydos'),
      status: JSON.parse((await startProgram(build.main, ['status', '--json', '--url', server.url]).ended).stdout),
      discovery: await readJson(server, '/service-discovery/lxd'),
      routeLines: await describeRoutes(server),
    }));
    const doctor = await examineWithMistakes(build, config);
    return { stateFolder, routes: routeLines, json: { ...responses, 'verdict-of-bmcs': verdictOfBmcs, doctor } };
  });
}

/** Makes the stored verdicts and the ends of faults new, because rackwatch drops old ones. */
function copyWithOtherTimes(storedFolder: string): string {
  const folder = temporaryFolder();
  cpSync(storedFolder, folder, { recursive: true });
  for (const name of readdirSync(folder).filter((file) => /\.(verdict|history|seen)$/.test(file))) {
    const text = readFileSync(join(folder, name), 'utf8').replaceAll(
      /"(atMs|toMs|endedMs)":\d+/g,
      `"$1":${Date.now()}`,
    );
    writeFileSync(join(folder, name), text);
  }
  return folder;
}

async function describeRoutes({ get }: Server): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const path of routes) {
    const response = await get(path);
    await response.arrayBuffer();
    lines.push(`${response.status} ${response.headers.get('content-type')?.split(';')[0]} ${path}`);
  }
  return lines;
}

/** Runs `doctor --json` on a configuration with mistakes, so that the lists of its report are not empty. */
async function examineWithMistakes(build: Build, { insights, sources }: ReturnType<typeof causeFaults>) {
  const rules = [{ name: 'MemberMemoryFull', query: 'memory_ratio > 0.5' }];
  const prometheus = createServer((_, response) => response.end(JSON.stringify({ data: { groups: [{ rules }] } })));
  await once(prometheus.listen(0, '127.0.0.1'), 'listening');
  const lxd = sources['lxd'] as { readonly endpoints: readonly string[] };
  const config = {
    insights,
    sources: {
      ...sources,
      lxd: { ...lxd, endpoints: [...lxd.endpoints, 'https://127.0.0.1:1'], collectors: { images: false } },
      ovn: { ...sources['ovn'], unixctl: { northd: '/no-such/ovn-northd.ctl' } },
      nginx: { servers: [{ name: 'closed', url: 'http://127.0.0.1:1/stub_status' }] },
    },
    limits: { 'MemberMemoryFull.for': '1h' },
    members: { abidos: { ceph_host: 'no-such' } },
    links: { prometheus: `http://127.0.0.1:${(prometheus.address() as AddressInfo).port}` },
  };
  try {
    return JSON.parse((await new Installation(build, temporaryFolder(), config).run('doctor', '--json')).stdout);
  } finally {
    prometheus.close();
  }
}
