import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseDocument } from 'yaml';
import { configureDebian } from '../../src/cli/configure/debian.ts';
import { loadConfig } from '../../src/config/load.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { createDebianRoot, listFiles } from '../cli/configure/folder.ts';
import { runCommand } from '../cli/run-command.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { pathOf, read, releasesWith } from './releases.ts';

const CLUSTER = 'renamed-rack';

/** Copies the folder of `init`, and renames the cluster, so that `configure` has to replace released files. */
function copySetup(release: string) {
  const folder = temporaryFolder();
  cpSync(pathOf(release, 'setup'), folder, { recursive: true });
  const file = join(folder, 'rackwatch.yaml');
  const config = parseDocument(read(release, 'setup/rackwatch.yaml'));
  config.setIn(['links', 'cluster'], CLUSTER);
  writeFileSync(file, String(config));
  return { folder, file, prometheus: join(folder, 'alerts/prometheus.yml') };
}

const conflictsIn = (folder: string) => listFiles(folder).filter((path) => path.endsWith('.new'));

describe.each(releasesWith('setup'))('after an upgrade from %s, `configure`', (release) => {
  test('recognises the files of `init`, and replaces them', async () => {
    const { file, folder, prometheus } = copySetup(release);
    expect(await runCommand('configure', '--config', file)).toMatchObject({ code: 0 });
    expect(conflictsIn(folder)).toEqual([]);
    expect(readFileSync(prometheus, 'utf8')).toContain(CLUSTER);
  });

  test('keeps a file that was edited before', async () => {
    const { file, folder, prometheus } = copySetup(release);
    appendFileSync(prometheus, '# edited\n');
    expect(await runCommand('configure', '--config', file)).toMatchObject({ code: 1 });
    expect(conflictsIn(folder)).toEqual(['alerts/prometheus.yml.new']);
    expect(readFileSync(prometheus, 'utf8')).toBe(`${read(release, 'setup/alerts/prometheus.yml')}# edited\n`);
  });

  test('recognises its files in /etc, and replaces them', () => {
    const root = createDebianRoot('0.28.1');
    cpSync(pathOf(release, 'etc'), join(root, 'etc'), { recursive: true });
    const { outcomes } = configureDebian(loadConfig(copySetup(release).file, sources, insights), root);
    expect([...outcomes].filter(([, outcome]) => ['edited', 'conflict'].includes(outcome))).toEqual([]);
    expect(outcomes.get('prometheus/prometheus.yml')).toBe('written');
  });
});
