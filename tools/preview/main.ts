import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { dashboards } from '../../dashboards/src/index.ts';
import { type GridItem, openOverviewRows } from '../../src/cli/configure/overview-rows.ts';
import type { Config } from '../../src/config/schema.ts';
import { sources } from '../../src/sources/index.ts';
import { requireIsolation } from '../../test/support/labs/isolation.ts';
import { type History, openHistory } from './history.ts';
import { type Options, readOptions, usage } from './options.ts';
import { findChromium } from './programs.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));
const log = (line: string) => process.stdout.write(`${line}\n`);

async function main(options: Options): Promise<void> {
  const selectedDashboards = selectDashboards(options);
  const chromium = findChromium();
  const history = await historyOf(options);
  try {
    // These need the packages that run.sh installs, and the help does not.
    const { buildPage } = await import('./bundle.ts');
    const { renderAll } = await import('./pictures.ts');
    const out = resolve(options.out ?? join(folder, 'out'));
    mkdirSync(out, { recursive: true });
    await buildPage();
    const errors = await renderAll({ ...options, chromium, dashboards: selectedDashboards, history, log, out });
    for (const error of errors) log(`  ${error}`);
    if (errors.length > 0) process.exitCode = 1;
  } finally {
    await history.stop();
  }
}

async function historyOf(options: Options): Promise<History> {
  const { data, last, minutes, prometheus } = options;
  if (prometheus !== undefined) return { prometheus, minutes: last ?? minutes, stop: async () => undefined };
  requireIsolation('npm run dashboards:preview');
  if (data !== undefined) return openHistory(resolve(data), options, log);
  const temporary = mkdtempSync(join(tmpdir(), 'rackwatch-preview-'));
  process.on('exit', () => rmSync(temporary, { recursive: true, force: true }));
  return openHistory(temporary, options, log);
}

/** The overview as `configure` writes it for these sources, or for all. */
function overviewFor(names: readonly string[]): object {
  const configured = names.length > 0 ? names : sources.map(({ name }) => name);
  const settings = Object.fromEntries(configured.map((name) => [name, {}])) as Config['sources'];
  return { ...dashboards.overview, panels: openOverviewRows(dashboards.overview.panels as GridItem[], settings) };
}

function selectDashboards(options: Options): readonly (readonly [name: string, dashboard: object])[] {
  const names = options.only;
  const all = Object.entries({ ...dashboards, overview: overviewFor(options.sources) });
  const unknown = names.filter((name) => !(name in dashboards));
  if (unknown.length > 0) throw new Error(`no dashboard ${unknown.join(', ')}: ${Object.keys(dashboards).join(', ')}`);
  return names.length === 0 ? all : all.filter(([name]) => names.includes(name));
}

// The handlers of `exit` stop Prometheus and remove its data.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(130));

try {
  const options = readOptions(process.argv.slice(2));
  if (options) await main(options);
  else process.stdout.write(usage);
} catch (error) {
  process.stderr.write(`${describe(error)}\n`);
  process.exitCode = 1;
}

function describe(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause === undefined ? error.message : `${error.message}: ${describe(error.cause)}`;
}
