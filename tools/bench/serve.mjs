import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildRelease } from './release.mjs';
import { measureServers } from './serve-load.mjs';
import { installNode, installTarball, programOfImage } from './shipped.mjs';
import { scaled } from './short.mjs';

const RELEASE = 'cb10dc5';
const BASE = 'package of 0.4.0';
/** The package of that release has the command line of its image, and used the Node of the host. */
const NODE_OF_HOST = '20.20.2';

const limits = { package: { cpu: 0.8, memory: 1 }, image: { cpu: 0.8, memory: 1 } };

/** Compares `serve` as it is shipped with the last release as it was shipped, and with an empty Fastify. */
export async function run(report) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-bench-package-'));
  try {
    const results = await measureServers(listPrograms(folder));
    const base = results[BASE];
    for (const [name, { cpuMs, megabytes, peakMegabytes, series, views }] of Object.entries(results)) {
      const time = `${cpuMs.toFixed(0)} ms per interval; ${series} series, ${views} updates of the page`;
      const size = `median ${megabytes.toFixed(0)} MB, peak ${peakMegabytes.toFixed(0)} MB`;
      report(`${name}: CPU time`, cpuMs / base.cpuMs, 'of 0.4.0', time, limits[name]?.cpu);
      report(`${name}: RSS`, megabytes / base.megabytes, 'of 0.4.0', size, limits[name]?.memory);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function listPrograms(folder) {
  const released = buildRelease(RELEASE);
  if (!released) throw new Error(`the history of this checkout lacks ${RELEASE}: run git fetch --unshallow`);
  const [image, oldImage] = [programOfImage(), programOfImage(released)];
  const byNode = ({ env, flags, main, node }) => ({ command: [node, ...flags, main], env });
  const command = [installTarball(folder, image.node)];
  return {
    package: { command },
    image: byNode(image),
    [BASE]: byNode({ ...oldImage, node: installNode(NODE_OF_HOST), env: {} }),
    'image of 0.4.0': byNode(oldImage),
    'package, ten times the cluster': { command, size: { members: scaled(30, 4) } },
    'empty Fastify': byNode({ ...image, main: join(import.meta.dirname, 'serve-floor.mjs') }),
  };
}
