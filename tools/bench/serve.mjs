import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { LATEST_RELEASE, requireRelease } from './release.mjs';
import { measureServers } from './serve-load.mjs';
import { installTarball, programOfImage } from './shipped.mjs';
import { scaled } from './short.mjs';

const BASE = `image of ${LATEST_RELEASE.version}`;
/** Relative to the last release. Two processes of the same program differ by up to 7 %. */
const LIMITS = { cpu: 1.1, memory: 1.1 };
/** A warm process has little left for TurboFan. With over 40 in each scrape, TurboFan takes a quarter of the CPU time. */
const MAX_TURBOFAN_COMPILATIONS = 12;

/** Compares `serve` as it is shipped with the last release as it was shipped, and with an empty Fastify. */
export async function run(report) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-bench-package-'));
  try {
    const results = await measureServers(listPrograms(folder));
    for (const [name, result] of Object.entries(results)) reportCost(report, name, result, results[BASE]);
    reportCompilations(report, BASE, results[`${BASE}, traced`]);
    reportCompilations(report, 'image', results['image, traced'], MAX_TURBOFAN_COMPILATIONS);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function reportCost(report, name, { cpuMs, megabytes, peakMegabytes, series, views }, base) {
  const unit = `of ${LATEST_RELEASE.version}`;
  const time = `${cpuMs.toFixed(0)} ms per interval; ${series} series, ${views} updates of the page`;
  const size = `median ${megabytes.toFixed(0)} MB, peak ${peakMegabytes.toFixed(0)} MB`;
  const limits = name === 'package' || name === 'image' ? LIMITS : {};
  report(`${name}: CPU time`, cpuMs / base.cpuMs, unit, time, limits.cpu);
  report(`${name}: RSS`, megabytes / base.megabytes, unit, size, limits.memory);
}

function reportCompilations(report, name, { maglev, turbofan }, maxTurbofan) {
  if (maglev + turbofan === 0) throw new Error(`${name}: no compilation was found in the output of --trace-opt`);
  report(`${name}: compilations by TurboFan`, turbofan, 'a scrape', '', maxTurbofan);
  report(`${name}: compilations by Maglev`, maglev, 'a scrape');
}

function listPrograms(folder) {
  const image = programOfImage();
  const byNode = ({ env, flags, main, node }) => ({ command: [node, ...flags, main], env });
  // Tracing takes CPU time, so the limits apply to other processes.
  const traced = (program) => byNode({ ...program, flags: [...program.flags, '--trace-opt'] });
  const command = [installTarball(folder, image.node)];
  const released = programOfImage(requireRelease(LATEST_RELEASE.commit));
  return {
    package: { command },
    [BASE]: byNode(released),
    image: byNode(image),
    [`${BASE}, traced`]: traced(released),
    'image, traced': traced(image),
    'package, ten times the cluster': { command, size: { members: scaled(30, 4) } },
    'empty Fastify': byNode({ ...image, main: join(import.meta.dirname, 'serve-floor.mjs') }),
  };
}
