import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { requireIsolation } from '../../test/support/labs/isolation.ts';
import { root } from '../docs/generated-files.ts';
import { findProgram, runProgram } from '../preview/programs.ts';
import { drawDashboards } from './dashboards.ts';
import { drawPages } from './pages.ts';

const usage = `Makes all pictures of the README and the manual from the demo. Needs chromium, prometheus and pngquant.

Usage: npm run pictures -- [options]
  --only pages|dashboards   the pages take 3 minutes; the dashboards 25, most of which Prometheus scrapes the demo
  --data FOLDER             keep the data of Prometheus in this folder, or use those that it has
`;

const log = (line: string) => void process.stdout.write(`${line}\n`);

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-pictures-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

async function main(only: string | undefined, data: string | undefined): Promise<void> {
  if (only !== undefined && only !== 'pages' && only !== 'dashboards')
    throw new Error(`--only must be pages or dashboards: ${only}`);
  requireIsolation('npm run pictures');
  const pngquant = findProgram(['pngquant'], 'apt-get install pngquant');
  const shrink = async (paths: readonly string[]) => {
    // A palette makes a screenshot about a third of its size.
    await runProgram(pngquant, ['--force', '--strip', '--nofs', '--speed', '1', '--ext', '.png', ...paths], root);
    for (const path of paths) log(`${relative(root, path)}: ${Math.round(statSync(path).size / 1000)} kB`);
  };
  if (only !== 'dashboards') await shrink(await drawPages());
  if (only !== 'pages') await shrink(await drawDashboards(data === undefined ? temporaryFolder() : resolve(data), log));
}

// The handlers of `exit` stop the started programs.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(130));

const { values } = parseArgs({
  options: { only: { type: 'string' }, data: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
});
if (values.help) process.stdout.write(usage);
else await main(values.only, values.data);
