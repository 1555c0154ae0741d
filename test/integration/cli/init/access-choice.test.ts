import fs, { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { fingerprintOfFile } from '../../../../src/protocols/tls/fingerprint.ts';
import { type Release, startTrustStore } from '../../../cli/init/fake-trust-store.ts';
import { addUnbound, inspect, listKeyFiles } from '../../../cli/init/read-only-key.ts';
import { runCommand } from '../../../cli/run-command.ts';
import { temporaryFile, temporaryFolder } from '../../../support/temporary.ts';

async function start(release: Release) {
  const lab = await startTrustStore(release);
  const config = temporaryFile('rackwatch.yaml');
  const listAdded = () => [...lab.store.trusted.values()].slice(2).map(({ name }) => name);
  return { ...lab, ...inspect(lab), config, folder: dirname(config), listAdded };
}

const readOnlyName = expect.stringMatching(/^rackwatch-[\da-f]{12}$/);

describe('a script without an option', () => {
  test.each(['lxd 5.21', 'incus 7.6'] as const)('gets a read-only key with events on %s', async (release) => {
    const { init, listAdded, newToken, store } = await start(release);
    const { output } = await init({ token: await newToken() });
    expect([output, listAdded()]).toEqual([expect.stringContaining('can only read'), [readOnlyName]]);
    expect(output).not.toContain('no events');
    expect(JSON.stringify([store.config, ...store.groups.values()])).toMatch(/can_view_events|"viewer"/);
  });

  test.each([
    ['lxd 5.0', {}, 'cannot create a read-only key'],
    ['incus 6.0', {}, 'cannot create a read-only key'],
    ['incus 6.0', { 'read-only': true }, 'cannot create a read-only key'],
    ['incus 7.0', {}, 'add --read-only or --full-access'],
  ] as const)('keeps its token on %s with %j', async (release, options, reason) => {
    const { config, folder, init, listAdded, newToken, store } = await start(release);
    const token = await newToken();
    await expect(init({ config, token, ...options })).rejects.toThrow(new RegExp(`${reason}.*has not been used`, 's'));
    expect([readdirSync(folder), listAdded()]).toEqual([[], []]);
    await init({ config, token, 'full-access': true });
    expect([listAdded(), Object.keys(store.config)]).toEqual([['rackwatch'], ['core.https_address']]);
  });

  test("does not configure the socket or an administrator's certificate", async () => {
    const { admin, config, endpoints, folder, init, socket } = await start('lxd 5.0');
    const withCertificate = { endpoint: endpoints[0] ?? '', certificate: admin.certificate, key: admin.key_file };
    for (const options of [withCertificate, { endpoint: `unix://${socket}` }])
      await expect(init({ config, ...options })).rejects.toThrow('use --full-access');
    expect(readdirSync(folder)).toEqual([]);
  });

  test('opens no port for a server that only has its socket', async () => {
    const { init, socket, store } = await start('lxd 5.21');
    delete store.config['core.https_address'];
    await expect(init({ endpoint: `unix://${socket}` })).rejects.toThrow('a key needs core.https_address');
    expect(store.config).toEqual({});
  });
});

test('the two options exclude each other', async () => {
  const result = await runCommand('init', '--read-only', '--full-access', '--config', temporaryFile('rackwatch.yaml'));
  expect([result.code, result.stderr]).toEqual([1, expect.stringContaining('either --read-only or --full-access')]);
});

describe('a person', () => {
  test.each([
    ['incus 7.0', ['', 'y', 'read-only'], [readOnlyName]],
    ['incus 7.0', ['full'], ['rackwatch']],
    ['lxd 5.0', ['y'], ['rackwatch']],
  ] as const)('is asked on %s, and answers %j', async (release, answers, names) => {
    const { init, listAdded, newToken } = await start(release);
    const { output } = await init({ token: await newToken() }, answers);
    expect([output, listAdded()]).toEqual([expect.stringContaining('root on every server'), names]);
  });

  test('who declines full access leaves no key', async () => {
    const { config, folder, init, listAdded, newToken } = await start('incus 6.0');
    await expect(init({ config, token: await newToken() }, [''])).rejects.toThrow('declined full access');
    expect([readdirSync(folder), listAdded()]).toEqual([[], []]);
  });

  test('is asked for a new token if a router needs one', async () => {
    const { config, init, listAdded, newToken } = await start('lxd 5.21');
    await init({ config, token: await newToken() });
    const [old] = listAdded();
    const { output } = await init({ config, router: ['web/w1'] }, [await newToken()]);
    expect(output).toMatch(/run programs in web\/w1\. .*new token.*w1 was not added/s);
    expect([listAdded(), listAdded().includes(old ?? '')]).toEqual([[readOnlyName], false]);
    expect(output).toContain('can only read (viewer on /1.0).');
  });
});

describe('a limited identity', () => {
  test.each([
    ['lxd 5.21', { groups: ['monitoring'] }, 'can only read'],
    ['lxd 5.0', { restricted: true, projects: ['web'] }, 'can change everything in its projects'],
  ] as const)('is kept without a question on %s', async (release, grant, access) => {
    const { init, listAdded, newToken, store } = await start(release);
    store.groups.set('monitoring', [{ entitlement: 'viewer', url: '/1.0' }]);
    const { output } = await init({ token: await newToken(grant) }, []);
    expect([output, listAdded()]).toEqual([expect.stringContaining(access), ['rackwatch']]);
    expect(output).not.toContain('full access');
  });

  test('cannot become read-only, and stays usable, which doctor mentions until init has finished', async () => {
    const { config, init, listAdded, newToken } = await start('incus 7.0');
    await init({ config, token: await newToken(), 'full-access': true });
    const token = await newToken({ name: 'web', restricted: true, projects: ['web'] });
    await expect(init({ config, token, 'read-only': true })).rejects.toThrow('Use a token without --restricted');
    const diagnose = async () => (await runCommand('doctor', '--config', config, '--source', 'incus')).stderr;
    expect(await diagnose()).toContain('init has not finished');
    await init({ config, token, 'full-access': true });
    expect([listAdded(), await diagnose()]).toEqual([['web'], expect.not.stringContaining('init has not finished')]);
  });

  test('replaces a key with full access, which removes itself', async () => {
    const { config, init, newToken, store } = await start('lxd 5.21');
    await init({ config, token: await newToken(), 'full-access': true });
    await init({ config, token: await newToken({ name: 'viewer', groups: [] }) });
    expect([...store.trusted.values()].slice(2)).toEqual([{ name: 'viewer', groups: [] }]);
  });

  test('is not limited if it is in a group of administrators, or can become one', async () => {
    const { init, listAdded, newToken, store } = await start('lxd 5.21');
    for (const entitlement of ['admin', 'permission_manager'])
      store.groups.set(entitlement, [{ entitlement, url: '/1.0' }]);
    await init({ token: await newToken({ groups: ['admin'] }) });
    await expect(init({ token: await newToken({ groups: ['permission_manager'] }) })).rejects.toThrow(
      'is not an administrator',
    );
    expect(listAdded()).toEqual([readOnlyName]);
  });
});

describe('the settings of Incus', () => {
  test.each([
    [{ 'authorization.client.default': 'openfga' }, 'authorizes certificates with openfga'],
    [{ 'authorization.client.oidc': 'scriptlet' }, 'authorization.client.oidc selects a scriptlet'],
  ])('stay as they are with %j', async (settings, reason) => {
    const { init, listAdded, newToken, store } = await start('incus 7.6');
    const before = { ...Object.assign(store.config, settings) };
    await expect(init({ token: await newToken() })).rejects.toThrow(reason);
    expect([store.config, listAdded()]).toEqual([before, []]);
  });

  test('keep the entry that a replica has added since they were read', async () => {
    const { init, keyIn, listAllowed, newToken, store } = await start('incus 7.6');
    const replica = await init({ token: await newToken() });
    const { 'authorization.scriptlet': scriptlet = '' } = store.config;
    store.config['authorization.scriptlet'] = scriptlet.replace(/^ {2}\{.*\n/m, '');
    store.beforeWrite = (request) => {
      if (request !== 'PATCH /1.0') return;
      store.config['authorization.scriptlet'] = scriptlet;
      store.beforeWrite = () => undefined;
    };
    const { folder } = await init({ token: await newToken() });
    expect([await listAllowed(keyIn(replica.folder)), await listAllowed(keyIn(folder))]).toEqual([[], []]);
  });
});

describe('the configured sources', () => {
  test('get the new key if they had the old one, also through a copy or an alias', async () => {
    const { admin, config, endpoints, folder, init, keyIn, listAllowed, restricted, store } = await start('lxd 5.21');
    for (const [name, file] of [
      ['lxd.crt', admin.certificate],
      ['lxd.key', admin.key_file],
    ] as const)
      cpSync(file, join(folder, name));
    const { environment } = store.describe('root') as { environment: { certificate_fingerprint: string } };
    const server = { endpoints, server_fingerprint: environment.certificate_fingerprint };
    const lxd = { ...server, certificate: 'lxd.crt', key_file: 'lxd.key' };
    const routers = [
      { name: 'shared', lxd: { instance: 'c1' } },
      { name: 'gone', lxd: { instance: 'deleted', ...admin } },
      { name: 'separate', lxd: { project: 'web', instance: 'w1', ...restricted } },
    ];
    const nsd = { lxd: { ...server, ...restricted }, instances: [{ project: 'web' }] };
    writeFileSync(config, stringify({ sources: { lxd, frr: { lxd, routers }, nsd } }));
    const { config: after, output } = await init({ config, 'read-only': true });
    const files = { certificate: 'lxd-2.crt', key_file: 'lxd-2.key' };
    const changedRouters = [{}, { lxd: files }, { lxd: restricted }];
    expect(after.sources).toMatchObject({ lxd: files, frr: { lxd: files, routers: changedRouters }, nsd });
    const key = { certificate: join(folder, files.certificate), key_file: join(folder, files.key_file) };
    expect(await listAllowed(key)).toEqual(['execDefault']);
    // The copy of the administrator's key may be the only one.
    expect([(await listAllowed(keyIn(folder))).length, output]).toEqual([5, expect.stringContaining('stays valid')]);
  });

  test('keep their key if one of them needs write access', async () => {
    const { config, init, listAdded, newToken } = await start('incus 7.6');
    const { text } = await init({ config, token: await newToken(), 'full-access': true });
    writeFileSync(config, text.replace('  incus:\n', '$&    incusos_smart: true\n'));
    await expect(init({ config, 'read-only': true })).rejects.toThrow('incusos_smart needs write access');
    expect(listAdded()).toEqual(['rackwatch']);
  });

  test('keep their instances while an offline member hides what their rule matches', async () => {
    const { config, folder, init, keyIn, listAllowed, newToken, store } = await start('lxd 5.21');
    const { lxd } = (await init({ config, token: await newToken() })).config.sources;
    addUnbound(config, lxd, { config: { 'user.name': 'w1' } });
    await init({ config, token: await newToken() });
    store.isOffline = true;
    await init({ config, token: await newToken() });
    expect(await listAllowed(keyIn(folder))).toEqual(['execWeb']);
  });

  test('are named if they fail with the new key', async () => {
    const lab = await startTrustStore('lxd 5.21');
    const unread = { lxd: [{ name: 's1', isTarget: true, reason: '403' }] } as const;
    const { output } = await inspect({ ...lab, surroundings: { unread } }).init({ token: await lab.newToken() });
    expect(output).toContain('! lxd: s1 was not read with the new key: 403');
    expect(output).not.toContain('new key works');
  });

  test('of another file in the folder keep their key', async () => {
    const { config, folder, init, listAdded, newToken } = await start('lxd 5.21');
    await init({ config, token: await newToken() });
    const second = await init({ config: join(folder, 'second.yaml'), token: await newToken() });
    expect([second.config.sources.lxd.key_file, listAdded()]).toEqual(['lxd-2.key', [readOnlyName, readOnlyName]]);
  });

  test('cannot put code into the scriptlet through a name', async () => {
    const { config, init, newToken, store } = await start('incus 7.6');
    const project = 'a"]},\n] # \\';
    store.instances.push(`${project}/x`);
    addUnbound(config, (await init({ config, token: await newToken() })).config.sources.incus, { name: 'x' });
    await init({ config, token: await newToken() });
    expect(store.config['authorization.scriptlet']).toContain(String.raw`"exec":["instance:a\"]},\n] # \\/x"]},`);
  });
});

test('a replica with a copy of the folder gets its own key, and leaves that of the original', async () => {
  const { folder, config, init, keyIn, listAdded, listAllowed, newToken } = await start('incus 7.6');
  await init({ config, token: await newToken() });
  const copy = temporaryFolder();
  cpSync(folder, copy, { recursive: true });
  const spy = vi.spyOn(os, 'hostname').mockReturnValue('replica');
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  const { output } = await init({ config: join(copy, 'rackwatch.yaml'), token: await newToken() });
  expect(output).toMatch(/previous key stays valid.*incus config trust remove/s);
  expect([listAdded(), listKeyFiles(copy).length]).toEqual([[readOnlyName, readOnlyName], 2]);
  expect([await listAllowed(keyIn(folder)), await listAllowed(keyIn(copy))]).toEqual([[], []]);
});

describe('an unfinished run', () => {
  test('says that it has left a key, and the next one needs no token', async () => {
    const { config, folder, init, listAdded, newToken, store } = await start('incus 7.6');
    store.beforeWrite = (request) => {
      if (request === 'PATCH /1.0') throw new Error('no leader');
    };
    const { code, stdout } = await runCommand('init', '--yes', '--config', config, '--token', await newToken());
    expect([code, stdout]).toEqual([1, expect.stringMatching(/may still have full access.*needs no new token/s)]);
    store.beforeWrite = () => undefined;
    await init({ config });
    expect([listAdded(), listKeyFiles(folder)]).toEqual([[readOnlyName], ['incus.crt', 'incus.key']]);
  });

  test('is also finished with a new token, whose name LXD refuses', async () => {
    const { config, init, listAdded, newToken, store } = await start('lxd 5.21');
    store.beforeWrite = (request) => {
      if (request === 'POST /1.0/auth/groups') throw new Error('no leader');
    };
    await expect(init({ config, token: await newToken() })).rejects.toThrow('no leader');
    await expect(init({ token: await newToken() })).rejects.toThrow('create a token with another --name');
    store.beforeWrite = () => undefined;
    await init({ config, token: await newToken() });
    expect(listAdded()).toEqual([readOnlyName]);
  });

  test('keeps no key that can write although it should not', async () => {
    const { init, listAdded, newToken, store } = await start('incus 7.6');
    store.beforeWrite = (request) =>
      request === 'POST /1.0/certificates' && delete store.config['authorization.client.tls'];
    await expect(init({ token: await newToken() })).rejects.toThrow('does not refuse a write');
    expect(listAdded()).toEqual(['rackwatch']);
  });

  test.each([
    ['lxd 5.21', 'a new token'],
    ['incus 7.6', '--read-only'],
  ] as const)('on %s with %s can be killed at any step, and be repeated', async (release, way) => {
    const { config, folder, init, keyIn, listAdded, listAllowed, newToken, store } = await start(release);
    // With alerts of its own, the folder gets no files for other programs, which saves time.
    mkdirSync(join(folder, 'alerts'));
    await init({ config, token: await newToken(), 'full-access': true });
    const options = way === '--read-only' ? { 'read-only': true } : { token: await newToken({ name: 'new' }) };
    const moments: (readonly [string, object])[] = [];
    const record = () => {
      const copy = temporaryFolder();
      cpSync(folder, copy, { recursive: true });
      const { config: settings, groups, tokens, trusted } = store;
      moments.push([copy, structuredClone({ config: settings, groups, tokens, trusted })]);
    };
    const { renameSync } = fs;
    const spy = vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
      renameSync(from, to);
      if (/key|crt/.test(String(to))) record();
    });
    const restore = () => {
      store.beforeWrite = () => undefined;
      spy.mockRestore();
      syncBuiltinESMExports();
    };
    onTestFinished(restore);
    syncBuiltinESMExports();
    store.beforeWrite = record;
    await init({ config, ...options });
    restore();
    expect(moments.length).toBeGreaterThanOrEqual(8);
    for (const [copy, state] of moments) {
      Object.assign(store, state);
      await init({ config: join(copy, 'rackwatch.yaml'), ...options });
      const name = `rackwatch-${fingerprintOfFile(keyIn(copy).certificate).slice(0, 12)}`;
      expect([listAdded(), await listAllowed(keyIn(copy)), listKeyFiles(copy).length]).toEqual([[name], [], 2]);
      const named = JSON.stringify([store.config, ...store.groups.keys()]).match(/rackwatch-\w+/g);
      expect([named, readFileSync(join(copy, 'rackwatch.yaml'), 'utf8')]).toEqual([
        [name],
        readFileSync(config, 'utf8'),
      ]);
    }
  });
});
