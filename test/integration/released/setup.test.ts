import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { compareSync } from 'bcryptjs';
import { describe, expect, test } from 'vitest';
import { parseDocument } from 'yaml';
import { configureDebian } from '../../../src/cli/configure/debian.ts';
import { readRecord } from '../../../src/cli/configure/setup-record.ts';
import { readPendingKey } from '../../../src/cli/init/pending-key.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { findOwnPassword, OWN_USER } from '../../../src/config/logins.ts';
import { loadWebConfig } from '../../../src/http/web-config.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createDebianRoot, listFiles } from '../../cli/configure/folder.ts';
import { runCommand } from '../../cli/run-command.ts';
import { pathOf, read, releasesWith } from '../../released/releases.ts';
import { temporaryFolder } from '../../support/temporary.ts';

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

test.each(releasesWith('setup/rackwatch-web.yml'))('the login that `init` of %s has created is valid', (release) => {
  const { web_config_file: file = '' } = loadConfig(copySetup(release).file, sources, insights);
  const hash = loadWebConfig(file).users.get(OWN_USER) ?? '';
  expect(compareSync(findOwnPassword(file)?.reveal() ?? '', hash)).toBe(true);
});

describe.each(releasesWith('interrupted'))('after an interrupted run of %s', (release) => {
  function copyInterrupted() {
    const setup = copySetup(release);
    cpSync(pathOf(release, 'interrupted'), setup.folder, { recursive: true });
    return setup;
  }

  test('`configure` recognises the file that only the pending checksums have', async () => {
    const { file, folder, prometheus } = copyInterrupted();
    expect(readFileSync(prometheus, 'utf8')).not.toBe(read(release, 'setup/alerts/prometheus.yml'));
    expect(await runCommand('configure', '--config', file)).toMatchObject({ code: 0 });
    expect(listFiles(folder).filter((path) => /\.(new|pending)$|unreadable/.test(path))).toEqual([]);
    expect(readFileSync(prometheus, 'utf8')).toContain(CLUSTER);
  });

  test('`init` reads the pending key', () => {
    const { identity, ...fields } = JSON.parse(read(release, 'interrupted/.pending-key.json'));
    // The stored fingerprint follows from the certificate, and no release reads it.
    const { certificate, key } = identity;
    expect(readPendingKey(copyInterrupted().folder)).toMatchObject({ ...fields, identity: { certificate, key } });
  });
});

test.each(releasesWith('edited'))(
  '`configure` still keeps the edited file for which %s has written a new one',
  async (release) => {
    const { file, folder, prometheus } = copySetup(release);
    cpSync(pathOf(release, 'edited'), folder, { recursive: true });
    expect(readRecord(file)).toMatchObject(JSON.parse(read(release, 'edited/.setup.v1.json')));
    expect(await runCommand('configure', '--config', file)).toMatchObject({ code: 1 });
    expect(readFileSync(prometheus, 'utf8')).toBe(read(release, 'edited/alerts/prometheus.yml'));
    expect(readFileSync(`${prometheus}.new`, 'utf8')).toContain(CLUSTER);
    expect(loadConfig(`${file}.old`, sources, insights).sources).toHaveProperty('lxd');
  },
);
