import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { requireRelease } from './release.mjs';
import { measureServers } from './serve-load.mjs';
import { installTarball, programOfImage } from './shipped.mjs';
import { scaled } from './short.mjs';

const RELEASE = '0985e58';
const BASE = 'image of 0.7.0';
/** A fixed point, because small increases from one release to the next add up. */
const OLD_RELEASE = 'cb10dc5';
/** No more than the last release, plus the difference between two runs of the same program. */
const MAX_RATIO = 1.1;

/** Compares `serve` as it is shipped with the last release as it was shipped, with 0.4.0, and with an empty Fastify. */
export async function run(report) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-bench-package-'));
  try {
    const results = await measureServers(listPrograms(folder));
    const base = results[BASE];
    for (const [name, { cpuMs, megabytes, peakMegabytes, series, views }] of Object.entries(results)) {
      const time = `${cpuMs.toFixed(0)} ms per interval; ${series} series, ${views} updates of the page`;
      const size = `median ${megabytes.toFixed(0)} MB, peak ${peakMegabytes.toFixed(0)} MB`;
      const limit = name === 'package' || name === 'image' ? MAX_RATIO : undefined;
      report(`${name}: CPU time`, cpuMs / base.cpuMs, 'of 0.7.0', time, limit);
      report(`${name}: RSS`, megabytes / base.megabytes, 'of 0.7.0', size, limit);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function listPrograms(folder) {
  const image = programOfImage();
  const byNode = ({ env, flags, main, node }) => ({ command: [node, ...flags, main], env });
  const command = [installTarball(folder, image.node)];
  const released = byNode(programOfImage(requireRelease(RELEASE)));
  return {
    package: { command },
    [BASE]: released,
    image: byNode(image),
    [`${BASE} again`]: released,
    'image of 0.4.0': { ...byNode(programOfImage(requireRelease(OLD_RELEASE))), unknownSources: ['node'] },
    'package, ten times the cluster': { command, size: { members: scaled(30, 4) } },
    'empty Fastify': byNode({ ...image, main: join(import.meta.dirname, 'serve-floor.mjs') }),
  };
}
