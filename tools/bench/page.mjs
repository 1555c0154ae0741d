import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { buildRelease, root } from './release.mjs';
import { scaled } from './short.mjs';

/** 0.3.0, the last release with a single page. */
const RELEASE = 'aac7411';
const INSTANCES = scaled(3000, 63);
const MAX_BYTES_PER_INSTANCE = 20_000;
/** A server's page sums the graphs of its 1,000 instances, which takes half of its time. */
const maxRatios = { '/servers/abydos': 2 };

const paths = [
  ...['/', '/instances', '/instances?sort=-cpu', '/instances?q=web', '/instances/web/blog', '/servers/abydos'],
  ...['/storage', '/network', '/services', '/history', '/search?q=web', '/rack'],
];

/** Compares the CPU time of each page of a large cluster with that of the page of that release for 63 instances. */
export async function run(report) {
  const released = buildRelease(RELEASE);
  const baseMs = released && measure(released, 63, ['/']).pages['/'];
  if (baseMs) report(`the page of ${RELEASE}, 63 instances`, baseMs, 'ms CPU');
  else console.log(`  the history of this checkout lacks ${RELEASE}, so the pages are not compared with it`);
  const { pages, recordMs, ringBytes, scrapeMs } = measure(root, INSTANCES, paths);
  for (const [path, ms] of Object.entries(pages)) {
    const name = `${path}, ${INSTANCES} instances`;
    if (baseMs) report(name, ms / baseMs, 'of CPU', `${ms.toFixed(1)} ms`, maxRatios[path] ?? 1);
    else report(name, ms, 'ms CPU');
  }
  report('ring buffers, per instance', ringBytes / INSTANCES, 'bytes', '', MAX_BYTES_PER_INSTANCE);
  report(
    'recording one read',
    recordMs,
    'ms CPU',
    `${Math.round(scrapeMs)} ms for the read with the simulated servers`,
  );
}

function measure(folder, instances, urls) {
  const args = ['--expose-gc', join(import.meta.dirname, 'page-viewer.mjs'), folder, String(instances), ...urls];
  return JSON.parse(execFileSync(process.execPath, args, { stdio: ['ignore', 'pipe', 'inherit'] }));
}
