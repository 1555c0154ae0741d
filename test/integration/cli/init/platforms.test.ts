import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { createIdentity } from '../../../../src/self-signed.ts';
import { apiHosts, managerPage, type Platform, startPlatform, withAddresses } from '../../../cli/init/fake-platform.ts';
import { runInit, type Surroundings } from '../../../cli/init/run-init.ts';
import { configFile } from '../../../cli/program.ts';
import { exporterPage } from '../../../sources/ceph/exporters.ts';

const { certificate, key } = await createIdentity({ commonName: 'ovn', usage: 'client' });

const initOn = async (platform: Platform, surroundings: Surroundings = {}, config?: string) =>
  runInit({ endpoint: await startPlatform(platform), 'copy-ovn-key': true, ...(config && { config }) }, surroundings);

const databasesOn = (hosts: readonly string[], scheme: 'ssl' | 'tcp' = 'ssl') =>
  Object.fromEntries(hosts.flatMap((host) => [6641, 6642].map((port) => [`${host}:${port}`, scheme] as const)));

const remotes = (port: number, hosts = apiHosts) => hosts.map((host) => `ssl:${host}:${port}`);

describe('MicroCloud', () => {
  const microcloud: Platform = {
    config: { 'user.microcloud': '3.3' },
    pools: [
      { name: 'remote', driver: 'ceph', config: { 'ceph.osd.pool_name': 'lxd_remote' } },
      { name: 'remote-fs', driver: 'cephfs', config: { 'cephfs.data_pool': 'lxd_cephfs_data' } },
    ],
    networks: [
      { name: 'UPLINK', type: 'physical', ofMember: (member) => ({ parent: member === 'm3' ? 'eno2' : 'enp6s0' }) },
      { name: 'default', type: 'ovn' },
    ],
    devices: (n) => ({
      [n === 3 ? 'eno1' : 'enp5s0']: withAddresses(`192.0.2.1${n}/24`),
      ens9: withAddresses(`198.51.100.1${n}/24`),
    }),
  };
  const cephHosts = { m1: '198.51.100.11', m2: '198.51.100.12', m3: '198.51.100.13' };
  const pki = '/var/snap/microovn/common/data/pki';

  test('ticks nothing that it has not configured, and prints the commands of the snaps', async () => {
    const { config, output, text } = await initOn(microcloud, { databases: databasesOn(apiHosts) });
    expect(Object.keys(config.sources)).toEqual(['lxd', 'probes']);
    expect(output.match(/^[✓!] \w+/gm)).toEqual(['✓ lxd', '! ceph', '! ovn']);
    expect(output).toContain('used by the storage pools remote and remote-fs, but no manager answers');
    expect(output).toContain('  sudo microceph.ceph mgr module enable prometheus\n');
    expect(output).toContain(
      'init cannot detect a manager that uses TLS, a password or another port. Add it to sources.ceph yourself.',
    );
    expect(output).toContain(`  ssh 192.0.2.11 sudo cat ${pki}/client-privkey.pem | install -m 640 /dev/stdin `);
    expect(output).toContain('not_monitored: [ceph, ovn]\n');
    expect(text).toContain('# Pools used by LXD: lxd_remote, lxd_cephfs_data.');
  });

  test('proposes the uplink and the device of the API of each member', async () => {
    const { config } = await initOn(microcloud);
    expect(config.sources.lxd.links).toEqual([
      { device: 'enp6s0', role: 'uplink' },
      { device: 'eno2', role: 'uplink' },
      { device: 'enp5s0', role: 'hosts' },
      { device: 'eno1', role: 'hosts' },
    ]);
  });

  test('a second run needs no options, and adds the layers that have become readable', async () => {
    const { file, folder } = await initOn(microcloud);
    for (const [name, text] of Object.entries({ 'ovn-ca.crt': certificate, 'ovn.crt': certificate, 'ovn.key': key }))
      writeFileSync(join(folder, name), text);
    const { config, output } = await runInit(
      { config: file },
      {
        databases: databasesOn(apiHosts),
        managers: { 'http://192.0.2.12:9283': managerPage(cephHosts) },
        monitors: [cephHosts.m1],
      },
    );
    expect(output.match(/^[✓!] \w+/gm)).toEqual(['✓ lxd', '✓ ceph', '✓ ovn']);
    expect(config.sources).toMatchObject({
      ceph: { managers: apiHosts.map((host) => `http://${host}:9283`), monitors: Object.values(cephHosts) },
      ovn: { northbound: remotes(6641), southbound: remotes(6642), tls: { key_file: 'ovn.key' } },
    });
  });

  test('lists the ceph-exporters, also in a file that has the managers already', async () => {
    const managers = { 'http://192.0.2.12:9283': managerPage(cephHosts) };
    const urls = apiHosts.map((host) => `http://${host}:9926`);
    const exporters = Object.fromEntries(urls.map((url, osd) => [url, exporterPage('20.2.4', [osd])]));
    const { config, file } = await initOn(microcloud, { managers });
    expect(config.sources.ceph.exporters).toBeUndefined();
    expect((await runInit({ config: file }, { managers, exporters })).config.sources.ceph.exporters).toEqual(urls);
    expect((await initOn(microcloud, { managers, exporters })).config.sources.ceph.exporters).toEqual(urls);
  });

  test('finds managers that only listen on the network of Ceph', async () => {
    const { config } = await initOn(microcloud, { managers: { 'http://198.51.100.12:9283': managerPage(cephHosts) } });
    expect(config.sources.ceph.managers).toEqual(Object.values(cephHosts).map((host) => `http://${host}:9283`));
    expect(config.sources.lxd.links).toContainEqual({ device: 'ens9', role: 'storage' });
  });

  test('leaves out monitors that this host cannot reach, and says so', async () => {
    const { config, output } = await initOn(microcloud, {
      managers: { 'http://192.0.2.11:9283': managerPage(cephHosts) },
    });
    expect(config.sources.ceph.monitors).toBeUndefined();
    expect(output).toContain('This host cannot reach any Ceph monitor (198.51.100.11, 198.51.100.12, 198.51.100.13)');
  });

  test('on a member, prefers the list of MicroOVN to an outdated setting, and keeps a server that is down', async () => {
    const files = {
      '/var/snap/microovn/common/data/env/ovn.env': `OVN_NB_CONNECT="${remotes(6641)}"\n`,
      [`${pki}/cacert.pem`]: certificate,
      [`${pki}/client-cert.pem`]: certificate,
      [`${pki}/client-privkey.pem`]: key,
    };
    const outdated = { ...microcloud, config: { 'network.ovn.northbound_connection': 'ssl:192.0.2.9:6641' } };
    const { config } = await initOn(outdated, { files, databases: databasesOn(apiHosts.slice(1)) });
    expect(config.sources.ovn).toMatchObject({ northbound: remotes(6641), southbound: remotes(6642) });
  });

  test('is recognised by an identity that cannot read the configuration', async () => {
    expect((await initOn({ ...microcloud, config: {} })).output).toContain('LXD 6.9 on MicroCloud');
  });

  test('a layer in not_monitored needs no work', async () => {
    const file = configFile(
      'not_monitored: [ceph]\nsources: { nginx: { servers: [{ name: a, url: "http://192.0.2.1/s" }] } }\n',
    );
    const { output } = await initOn(microcloud, {}, file);
    expect(output).toContain('– ceph  listed in not_monitored\n');
    expect(output).toContain('not_monitored: [ceph, ovn]\n');
  });
});

describe('IncusOS', () => {
  const instances = [1, 2, 3].map((n) => ({ name: `ceph-central0${n}`, location: `m${n}`, address: `fd00::${n}/64` }));
  const incusos: Platform = {
    server: 'incus',
    osName: 'IncusOS',
    pools: [{ name: 'remote', driver: 'ceph' }],
    instances,
    devices: (n) => ({ lan: { mtu: 1500, bridge: {} }, _vlan: withAddresses(`192.0.2.1${n}/24`) }),
  };
  const page = managerPage(Object.fromEntries(instances.map(({ name }, index) => [name, `[fd00::${index + 1}]`])));

  test('prints commands that need no shell on a member', async () => {
    const { config, output } = await initOn(incusos);
    expect(output).toContain('  incus exec --project internal ceph-central01 -- ceph mgr module enable prometheus\n');
    expect(output).toContain(
      "  incus config device add --project internal ceph-central03 metrics proxy 'listen=tcp:192.0.2.13:9283' connect=tcp:127.0.0.1:9283\n",
    );
    expect(config.sources.incus.links).toEqual([{ device: 'lan', role: 'hosts' }]);
  });

  test.each([
    ['forwarded by the members', 'http://192.0.2.12:9283', apiHosts],
    ['in the instances', 'http://[fd00::2]:9283', ['[fd00::1]', '[fd00::2]', '[fd00::3]']],
  ])('finds the managers %s', async (_name, active, hosts) => {
    const { config } = await initOn(incusos, { managers: { [active]: page }, monitors: ['fd00::1'] });
    expect(config.sources.ceph).toEqual({
      managers: hosts.map((host) => `http://${host}:9283`),
      monitors: ['fd00::1', 'fd00::2', 'fd00::3'],
    });
  });

  test('does not take the default socket of OVN, which this host does not have', async () => {
    const { config, output } = await initOn({ ...incusos, networks: [{ name: 'default', type: 'ovn' }] });
    expect(config.sources.ovn).toBeUndefined();
    expect(output).toContain('! ovn   used by the network default, but no database answers');
  });
});

describe('incus-deploy', () => {
  const bracketed = apiHosts.map((host) => `[${host}]`);
  const incusDeploy: Platform = {
    server: 'incus',
    config: {
      'network.ovn.northbound_connection': remotes(6641, bracketed).join(),
      'network.ovn.ca_cert': certificate,
      'network.ovn.client_cert': certificate,
      'network.ovn.client_key': key,
    },
    pools: [{ name: 'drbd', driver: 'linstor' }],
    networks: [{ name: 'lan', type: 'ovn', project: 'web' }],
  };

  test('takes the keys for OVN from the server, and names the layer that has no source', async () => {
    const { config, folder, output } = await initOn(incusDeploy, { databases: databasesOn(apiHosts) });
    expect(config.sources.ovn).toMatchObject({ southbound: remotes(6642, bracketed), tls: { key_file: 'ovn.key' } });
    expect(readFileSync(join(folder, 'ovn.key'), 'utf8')).toBe(key);
    expect(statSync(join(folder, 'ovn.key')).mode & 0o007).toBe(0);
    expect(output).not.toContain('PRIVATE KEY');
    expect(output).toContain('! linstor used by the storage pool drbd, but rackwatch cannot read Linstor\n');
  });

  test.each([[['n']], [undefined]])(
    'does not copy the keys without consent, with the answers %j or --yes',
    async (answers) => {
      const { config, folder, output } = await runInit({ endpoint: await startPlatform(incusDeploy) }, {}, answers);
      expect(existsSync(join(folder, 'ovn.key'))).toBe(false);
      expect(config.sources.ovn).toBeUndefined();
      expect(output).toContain('! ovn   used by the network web/lan, but');
      expect(output).toContain('  incus config get network.ovn.client_key | install -m 640');
    },
  );

  test('takes the databases on the network of the hosts if it cannot reach the listed addresses', async () => {
    const hosts = [1, 2, 3].map((n) => `198.51.100.1${n}`);
    const devices = (n: number) => ({ eth0: withAddresses(`198.51.100.1${n}/24`) });
    const { config } = await initOn({ ...incusDeploy, devices }, { databases: databasesOn(hosts) });
    expect(config.sources.ovn).toMatchObject({ northbound: remotes(6641, hosts), southbound: remotes(6642, hosts) });
  });

  test('adds no source for a layer in not_monitored', async () => {
    const file = configFile('not_monitored: [ceph, ovn]\nsources: { probes: { derived: true } }\n');
    const managers = { 'http://192.0.2.11:9283': managerPage({ m1: '192.0.2.11' }) };
    const { config } = await initOn(incusDeploy, { managers, databases: databasesOn(apiHosts) }, file);
    expect(Object.keys(config.sources)).toEqual(['probes', 'incus']);
  });

  test('does not tick databases that this host does not reach', async () => {
    const { output } = await initOn(incusDeploy, { unread: { ovn: [{ name: 'ovn', reason: 'no route' }] } });
    expect(output).toMatch(/^! ovn {3}3 northbound servers, 0 southbound\n +! ovn could not be read: no route\n/m);
  });
});

test('on a single host, finds the sockets of OVN', async () => {
  const files = { '/run/ovn/ovnnb_db.sock': '', '/run/ovn/ovnsb_db.sock': '' };
  const { config } = await initOn({ server: 'incus', networks: [{ name: 'lan', type: 'ovn' }] }, { files });
  expect(config.sources.ovn).toEqual({
    northbound: ['unix:/run/ovn/ovnnb_db.sock'],
    southbound: ['unix:/run/ovn/ovnsb_db.sock'],
  });
});

test('the reference cluster has its API on a routed mesh, and its uplink on a VLAN', async () => {
  const { config } = await initOn({
    networks: [{ name: 'UPLINK', type: 'physical', ofMember: () => ({ parent: 'bond-sw01', vlan: '51' }) }],
    devices: (n) => ({
      'bond-mesh01': withAddresses(`192.0.2.1${n}/24`),
      'bond-mesh02': withAddresses(`192.0.2.1${n}/24`),
      'br-hosts': withAddresses(`198.51.100.1${n}/24`),
      'bond-sw01.50': withAddresses(`203.0.113.1${n}/24`),
    }),
  });
  expect(config.sources.lxd.links).toEqual([
    { device: 'bond-sw01.51', role: 'uplink' },
    { device: 'bond-mesh01', role: 'mesh' },
    { device: 'bond-mesh02', role: 'mesh' },
    { device: 'br-hosts', role: 'hosts' },
  ]);
});

test.each<readonly [string, Platform, RegExp]>([
  ['microcloud.md', { config: { 'user.microcloud': '2.1' } }, /^(ssh|sudo) .*/gm],
  [
    'incusos.md',
    { server: 'incus', instances: [{ name: 'ceph-central01', location: 'm1', address: 'fd00::1/64' }] },
    /^incus (exec|config device) .*/gm,
  ],
])('docs/%s has the commands that init prints', async (page, platform, pattern) => {
  const layers = { pools: [{ name: 'remote', driver: 'ceph' }], networks: [{ name: 'default', type: 'ovn' }] };
  const { folder, output } = await initOn({ ...platform, ...layers }, { databases: databasesOn(apiHosts) });
  const commands =
    readFileSync(new URL(`../../../../docs/guides/${page}`, import.meta.url), 'utf8').match(pattern) ?? [];
  expect(commands.length).toBeGreaterThan(1);
  for (const command of commands)
    expect(output.replaceAll(`${folder}/`, '').replaceAll("'", '')).toContain(
      command.replace(/MEMBER|ADDRESS/, '192.0.2.11'),
    );
});

test('names from the server stay text', async () => {
  const name = 'a\nlisten: 0.0.0.0:1\u001b[2J';
  const { config, output } = await initOn({ pools: [{ name, driver: 'ceph' }] });
  expect(config.listen).toBe('127.0.0.1:9947');
  expect(output).toContain('the storage pool a listen: 0.0.0.0:1 [2J, but');
});

test('with hidden settings, the address of a bridge comes from its state, and a failure names the unknown domain', async () => {
  const hidden: Platform = {
    networks: [{ name: 'lxdbr0', type: 'bridge' }],
    devices: () => ({ lxdbr0: withAddresses('10.94.0.1/24') }),
  };
  const routes = { '10.94.0.1': '10.94.0.1', '192.0.2.12': '192.0.2.12' };
  const { config } = await initOn(hidden, { routes, resolvers: { '10.94.0.1': ['_gateway.lxd'] } });
  expect(config.sources.dns.resolvers).toEqual([
    { names: ['_gateway.lxd'], servers: [{ name: 'lxdbr0', address: '10.94.0.1', member: 'm2' }] },
  ]);
  expect((await initOn(hidden, { routes })).output).toContain('rackwatch does not have permission to read dns.domain.');
});
