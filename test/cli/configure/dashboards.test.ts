import { appendFileSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openApp } from '../../../src/cli/open-app.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { readRules } from '../../alerts/shipped.ts';
import { built } from '../../dashboards/built.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { runCommand } from '../run-command.ts';
import { addWrittenFile, createFolder, runCopyCommands } from './folder.ts';

const examples: Readonly<Record<string, object>> = {
  lxd: { endpoints: ['unix:///s'] },
  incus: { endpoints: ['unix:///s'] },
  node: { targets: [{ member: 'a', url: 'http://127.0.0.1:1' }] },
  ceph: { managers: ['http://127.0.0.1:1'] },
  ovn: { northbound: ['tcp:127.0.0.1:1'], southbound: ['tcp:127.0.0.1:2'] },
  frr: { routers: [{ name: 'a', sockets: '/x' }] },
  bmc: { targets: [{ member: 'a', address: '127.0.0.1', user: 'u', password_file: 'secrets/word' }] },
  dns: { authoritative: { zones: ['example.net'], servers: [{ name: 'a', address: '127.0.0.1' }] } },
  switch: { targets: [{ name: 'a', address: '127.0.0.1', user: 'u', password_file: 'secrets/word' }] },
  unbound: { servers: [{ name: 'a', socket: '/x' }] },
  nsd: { servers: [{ name: 'a', socket: '/x' }] },
  haproxy: { servers: [{ name: 'a', socket: '/x' }] },
  nginx: { servers: [{ name: 'a', url: 'http://127.0.0.1:1/status' }] },
  probes: { targets: ['tcp://127.0.0.1:1'] },
};

const listDashboards = (folder: string) => readdirSync(folder).filter((name) => name.endsWith('.json'));

async function configureFor(names: readonly string[], ...options: readonly string[]) {
  const settingsOf = (list: readonly string[]) => ({
    links: { grafana: 'https://grafana.example.net' },
    sources: Object.fromEntries(list.map((name) => [name, examples[name]])),
  });
  const { change, file, folder, read } = createFolder(settingsOf(names));
  const configure = () => runCommand('configure', ...options, '--config', file);
  expect(await configure()).toMatchObject({ code: 0, stderr: '' });
  const list = () => listDashboards(`${folder}/dashboards`);
  /** Gives a file the name that it had in another release. */
  const rename = (name: string, oldName: string) => {
    addWrittenFile(folder, `dashboards/${oldName}`, read(`dashboards/${name}`));
    rmSync(`${folder}/dashboards/${name}`);
  };
  return {
    configure,
    file,
    folder,
    list,
    read,
    rename,
    setSources: (next: readonly string[]) => change(settingsOf(next)),
  };
}

test('each shipped file is named after its title', () => {
  const names = built.map(
    ([, { title }]) => `${title.replace('rackwatch / ', '').toLowerCase().replaceAll(' ', '-')}.json`,
  );
  expect(listDashboards(new URL('../../../dashboards', import.meta.url).pathname).toSorted()).toEqual(names.toSorted());
});

test.each([
  ['ceph', 'ceph cluster exporter fleet overview'],
  ['lxd', 'cluster exporter fleet instance instances maintenance overview ovn-and-links servers'],
])('the source %s gets the dashboards %s', async (source, names) => {
  const { list } = await configureFor([source]);
  expect(list().toSorted()).toEqual(names.split(' ').map((name) => `${name}.json`));
});

test.each(sources)('with only $name, dashboards, alerts and the web UI link to written dashboards', async (source) => {
  const { file, folder, list, read } = await configureFor([source.name]);
  const texts = list().map((name) => read(`dashboards/${name}`));
  const written = texts.map((text) => JSON.parse(text).uid);
  const ofAlerts = readRules(`${folder}/alerts/rules`).map(({ annotations }) => annotations?.['dashboard_url']);
  const linked = [...[...texts, ...ofAlerts].join().matchAll(/\/d\/([\w-]+)/g)].map(([, uid]) => uid);
  const app = openApp(file, { config: loadConfig(file, sources, insights), log: createLogger('silent') });
  const ofWebUi = Object.values(app.dashboards);
  await app.close();
  expect(ofWebUi).toEqual(expect.arrayContaining(Object.values(source.profile.dashboards ?? {})));
  expect(new Set([...linked, ...ofWebUi]).difference(new Set(written))).toEqual(new Set());
  expect(linked).toEqual(expect.arrayContaining(['rackwatch-overview', 'rackwatch-cluster', 'rackwatch-self']));
});

test('the dashboards of a removed source are removed, unless they were edited', async () => {
  const { configure, folder, list, setSources } = await configureFor(['lxd', 'ceph', 'frr']);
  appendFileSync(`${folder}/dashboards/bgp.json`, '\n');
  setSources(['lxd']);
  expect((await configure()).stdout).toContain('! dashboards/bgp.json was edited and is kept');
  expect(list()).toContain('bgp.json');
  expect(list()).not.toContain('ceph.json');
});

test('a file with an old name is replaced, even if an edited file names it', async () => {
  const { configure, folder, list, rename } = await configureFor(['lxd']);
  const names = list();
  rename('servers.json', 'server.json');
  appendFileSync(`${folder}/compose.yaml`, '# /var/lib/grafana/dashboards/server.json\n');
  expect((await configure()).code).toBe(0);
  expect(list()).toEqual(names);
});

test('an edited file keeps its old name until it is deleted, so that no UID exists twice', async () => {
  const { configure, folder, list, rename } = await configureFor(['lxd']);
  rename('servers.json', 'server.json');
  appendFileSync(`${folder}/dashboards/server.json`, '\n');
  await configure();
  expect((await configure()).stdout).toContain('Kept your version of dashboards/server.json.');
  expect(list()).not.toContain('servers.json');
  rmSync(`${folder}/dashboards/server.json`);
  await configure();
  expect(existsSync(`${folder}/dashboards/servers.json`)).toBe(true);
  expect(list()).not.toContain('server.json');
});

test("the commands for an existing Grafana remove old copies, and keep the operator's own files", async () => {
  const { configure, list, read } = await configureFor(['lxd'], '--for', 'existing');
  const copy = temporaryFolder();
  writeFileSync(`${copy}/server.json`, read('dashboards/servers.json'));
  writeFileSync(
    `${copy}/mine.json`,
    read('dashboards/servers.json').replace('"uid": "rackwatch-server"', '"uid": "rackwatch-server-mine"'),
  );
  runCopyCommands((await configure()).stdout, '/var/lib/grafana/rackwatch', copy);
  expect(listDashboards(copy).toSorted()).toEqual([...list(), 'mine.json'].toSorted());
});
