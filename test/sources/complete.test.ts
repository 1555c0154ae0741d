import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { sources } from '../../src/sources/index.ts';
import { alerts } from '../alerts/shipped.ts';
import { built, contentPanels } from '../dashboards/built.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** All source files with their text. */
const sourceFiles = readdirSync(`${root}src`, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .map((file) => ({ file, text: readFileSync(`${root}src/${file}`, 'utf8') }));

const panelQueries = built
  .flatMap(([, dashboard]) => contentPanels(dashboard))
  .flatMap(({ targets = [] }) => targets.map(({ expr }) => expr));

describe.each(sources.map((source) => [source.name, source] as const))('the source %s', (name, source) => {
  test('has an alert for a target that does not respond', () => {
    const { unreachableAlert } = source.profile;
    expect(alerts.map(({ alert }) => alert)).toContain(unreachableAlert('any'));
  });

  test('has a runbook for each of its alerts', () => {
    const missing = alerts
      .filter(({ file }) => file === `${name}.yml`)
      .filter(({ alert }) => !existsSync(`${root}alerts/runbooks/${alert}.md`));
    expect(missing.map(({ alert }) => `alerts/runbooks/${alert}.md`)).toEqual([]);
  });

  test('is on a dashboard', () => {
    const own = source.collectors.flatMap((collector) => collector.metrics.map((metric) => metric.name));
    // Prometheus scrapes node_exporter itself.
    const metrics = name === 'node' ? ['node_filesystem_size_bytes'] : own;
    const displayed = metrics.filter((metric) =>
      panelQueries.some((query) => new RegExp(`\\b${metric}\\b`).test(query)),
    );
    expect(displayed.length, `no panel of dashboards/src uses a metric of ${name}`).toBeGreaterThan(0);
  });

  test('only has facts that an insight, a command or a page reads', () => {
    if (!existsSync(`${root}src/sources/${name}/facts.ts`)) return;
    const readers = sourceFiles.filter(
      ({ file, text }) => !file.startsWith(`sources/${name}/`) && text.includes(`sources/${name}/facts.ts'`),
    );
    expect(readers.length, `nothing reads src/sources/${name}/facts.ts: delete it`).toBeGreaterThan(0);
  });
});
