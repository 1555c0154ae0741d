import { appendFileSync, copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { dirname, join } from 'node:path';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import type { CliOptions } from '../../../src/cli/options.ts';
import { fingerprintOfFile } from '../../../src/protocols/tls/fingerprint.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { oldRecipe } from './old-recipe.ts';
import { runInit, type Surroundings } from './run-init.ts';

type KeyFiles = Readonly<Record<'certificate' | 'key_file', string>>;

/** A server or cluster on which `init` can create a read-only key. */
export interface KeyLab {
  readonly server: 'lxd' | 'incus';
  readonly endpoints: readonly string[];
  readonly socket: string;
  readonly admin: KeyFiles;
  /** Restricted to the project web. */
  readonly restricted: KeyFiles;
  readonly instances: Readonly<Record<'inDefault' | 'inWeb', string>>;
  readonly surroundings?: Surroundings;
  newToken(certificate?: { readonly name: string }): Promise<string>;
}

/** Shares no code with rackwatch's client. */
function call(url: string, { certificate, key_file }: KeyFiles, method = 'GET', body?: object) {
  const tls = { cert: readFileSync(certificate), key: readFileSync(key_file), rejectUnauthorized: false, agent: false };
  // biome-ignore lint/suspicious/noExplicitAny: each path has its own
  return new Promise<{ status: number | undefined; metadata: any }>((resolve, reject) => {
    const outgoing = request(url, { method, ...tls }, async (response) =>
      resolve({ ...((await json(response)) as { metadata: unknown }), status: response.statusCode }),
    );
    outgoing.on('error', reject).end(body && JSON.stringify(body));
  });
}

export const listKeyFiles = (folder: string): string[] => readdirSync(folder).filter((name) => /key|crt/.test(name));

export function inspect(lab: KeyLab) {
  const [first = ''] = lab.endpoints;
  const asAdmin = (path: string, method?: string, body?: object) => call(first + path, lab.admin, method, body);
  const paths = {
    inDefault: `/1.0/instances/${lab.instances.inDefault}%?project=default`,
    inWeb: `/1.0/instances/${lab.instances.inWeb}%?project=web`,
  };
  const attempts = {
    settings: ['/1.0', 'PATCH', {}],
    editDefault: [paths.inDefault.replace('%', ''), 'PATCH', { description: 'edited' }],
    editWeb: [paths.inWeb.replace('%', ''), 'PATCH', { description: 'edited' }],
    execDefault: [paths.inDefault.replace('%', '/logs/exec-output'), 'GET', undefined],
    execWeb: [paths.inWeb.replace('%', '/logs/exec-output'), 'GET', undefined],
  } as const;
  return {
    asAdmin,
    init: (options: CliOptions, answers?: readonly string[]) =>
      runInit({ 'full-access': false, ...options }, { ...lab.surroundings, isTerminal: Boolean(answers) }, answers),
    keyIn: (folder: string): KeyFiles => ({
      certificate: join(folder, `${lab.server}.crt`),
      key_file: join(folder, `${lab.server}.key`),
    }),
    /** What any member allows with this key. */
    async listAllowed(key: KeyFiles): Promise<string[]> {
      const allowed = new Set<string>();
      for (const [name, [path, method, body]] of Object.entries(attempts))
        for (const endpoint of lab.endpoints) {
          const { status } = await call(endpoint + path, key, method, body);
          // Incus has no folder for the output until a program has written some.
          expect([200, 403, ...(name.startsWith('exec') ? [404] : [])]).toContain(status);
          if (status !== 403) allowed.add(name);
        }
      return [...allowed];
    },
    /** The names of the trusted keys, and on LXD also those of the groups. */
    async listNames(): Promise<string[]> {
      const lists = lab.server === 'lxd' ? ['auth/identities/tls', 'auth/groups'] : ['certificates'];
      const answers = await Promise.all(lists.map((list) => asAdmin(`/1.0/${list}?recursion=1`)));
      return answers.flatMap(({ metadata }) => metadata.map(({ name }: { name: string }) => name)).toSorted();
    },
    /** What `listNames` has for a read-only key. */
    namesOf: ({ certificate }: KeyFiles): string[] =>
      Array(lab.server === 'lxd' ? 2 : 1).fill(`rackwatch-${fingerprintOfFile(certificate).slice(0, 12)}`),
  };
}

const everything = ['settings', 'editDefault', 'editWeb', 'execDefault', 'execWeb'];

/** Adds a source that runs programs in the instances of a pattern. @param lxd its connection */
export function addUnbound(file: string, lxd: object, rule: object): void {
  appendFileSync(file, stringify({ unbound: { lxd, instances: [rule] } }).replace(/^(?=.)/gm, '  '));
}

function copyKey(key: KeyFiles, folder = temporaryFolder(), suffix = ''): KeyFiles {
  const copyOf = (file: string) => join(folder, file.replace(/.*\//, '') + suffix);
  for (const file of [key.certificate, key.key_file]) copyFileSync(file, copyOf(file));
  return { certificate: copyOf(key.certificate), key_file: copyOf(key.key_file) };
}

/** Compares what `init` says about its key with what the server then allows. */
export function testReadOnlyKey(open: () => Promise<KeyLab> | KeyLab): void {
  async function start() {
    const lab = await open();
    const tools = inspect(lab);
    const before = await tools.listNames();
    const expectAdded = async (...names: readonly string[]) =>
      expect(await tools.listNames()).toEqual([...before, ...names].toSorted());
    const enrol = async (options: CliOptions = {}) =>
      tools.init({ token: options.token ?? (await lab.newToken()), 'read-only': !options['full-access'], ...options });
    return { ...tools, enrol, expectAdded, lab };
  }

  test('a token leaves one key that can only read, and other identities keep their permissions', async () => {
    const { enrol, expectAdded, keyIn, lab, listAllowed, namesOf } = await start();
    const listOthers = async () => [await listAllowed(lab.admin), await listAllowed(lab.restricted)];
    expect(await listOthers()).toEqual([everything, ['editWeb', 'execWeb']]);
    const { folder, output } = await enrol();
    expect(output).toMatch(/It will add .*refuses a write.*new key works for .*can only read/s);
    expect(output).not.toMatch(/^!/m);
    expect(await listAllowed(keyIn(folder))).toEqual([]);
    expect(await listOthers()).toEqual([everything, ['editWeb', 'execWeb']]);
    await expectAdded(...namesOf(keyIn(folder)));
    expect(listKeyFiles(folder)).toEqual([`${lab.server}.crt`, `${lab.server}.key`]);
  });

  test('a new source needs a new token, and then only gets its own instances', async () => {
    const { enrol, expectAdded, init, keyIn, lab, listAllowed, namesOf } = await start();
    const { config, file, folder } = await enrol();
    const { certificate, endpoints, key_file, server_fingerprint } = config.sources[lab.server];
    const old = copyKey(keyIn(folder));
    addUnbound(file, { endpoints, certificate, key_file, server_fingerprint }, { project: 'w*', name: '*' });
    expect((await init({ config: file })).output).toMatch(/run programs in web\/.*needs a new token/);
    await expectAdded(...namesOf(old));
    // The successor of a read-only key needs no option.
    const { output } = await init({ config: file, token: await lab.newToken() });
    expect(output).toMatch(/can only read .*, and run programs in web\//);
    expect(await listAllowed(keyIn(folder))).toEqual(['execWeb']);
    await expectAdded(...namesOf(keyIn(folder)));
    expect(listKeyFiles(folder)).toHaveLength(2);
    expect((await init({ config: file })).output).not.toContain('token');
  });

  test('only --read-only replaces a key with full access, and also removes the .old key of an older release', async () => {
    const { enrol, expectAdded, init, keyIn, lab, listAllowed, namesOf } = await start();
    const { file, folder } = await enrol({ 'full-access': true });
    const older = await enrol({ token: await lab.newToken({ name: 'older' }), 'full-access': true });
    copyKey(keyIn(older.folder), folder, '.old');
    expect((await init({ config: file })).output).toMatch(/has write access.*init --read-only/);
    expect(await listAllowed(keyIn(folder))).toEqual(everything);
    await expectAdded('rackwatch', 'older');
    await init({ config: file, 'read-only': true });
    expect(await listAllowed(keyIn(folder))).toEqual([]);
    await expectAdded(...namesOf(keyIn(folder)));
    expect(listKeyFiles(folder)).toHaveLength(2);
  });

  test('a token with the name of the configured key replaces that key, although LXD refuses it', async () => {
    const { enrol, expectAdded, keyIn, namesOf } = await start();
    const { file, folder } = await enrol({ 'full-access': true });
    await enrol({ config: file });
    await expectAdded(...namesOf(keyIn(folder)));
  });

  test("an administrator's certificate is neither copied nor removed, and the same command keeps the key", async () => {
    const { expectAdded, init, keyIn, lab, listAllowed, namesOf } = await start();
    const { certificate, key_file: key } = lab.admin;
    const options = { endpoint: lab.endpoints[0] ?? '', certificate, key, 'read-only': true };
    const { file, folder, text } = await init(options);
    const names = namesOf(keyIn(folder));
    expect([await listAllowed(keyIn(folder)), await listAllowed(lab.admin)]).toEqual([[], everything]);
    expect([text.includes(dirname(key)), listKeyFiles(folder).length]).toEqual([false, 2]);
    expect((await init({ ...options, config: file })).text).toBe(text);
    await expectAdded(...names);
  });

  test('--read-only moves all sources from the socket to a key', async () => {
    const { expectAdded, init, keyIn, lab, listAllowed, namesOf } = await start();
    const endpoint = `unix://${lab.socket}`;
    const { file, folder } = await init({ endpoint, 'full-access': true });
    addUnbound(file, { endpoints: [endpoint] }, { project: 'default' });
    const { config, text } = await init({ config: file, 'read-only': true });
    expect(text).not.toContain('unix://');
    expect(config.sources[lab.server]).toMatchObject(config.sources.unbound.lxd);
    expect(await listAllowed(keyIn(folder))).toEqual(['execDefault']);
    await expectAdded(...namesOf(keyIn(folder)));
  });

  test('two installations keep their own permissions', async () => {
    const { enrol, expectAdded, keyIn, lab, listAllowed, namesOf } = await start();
    const [first, second] = [await enrol(), await enrol()];
    const { certificate, endpoints, key_file, server_fingerprint } = first.config.sources[lab.server];
    addUnbound(first.file, { endpoints, certificate, key_file, server_fingerprint }, { project: 'web' });
    await enrol({ config: first.file });
    await enrol({ config: second.file });
    const keys = [first, second].map(({ folder }) => keyIn(folder));
    expect(await Promise.all(keys.map(listAllowed))).toEqual([['execWeb'], []]);
    await expectAdded(...keys.flatMap(namesOf));
  });
}

/** For an Incus that can route certificates to a scriptlet. */
export function testScriptlet(open: () => Promise<KeyLab> | KeyLab): void {
  async function start() {
    const lab = await open();
    const tools = inspect(lab);
    const readSettings = async () => (await tools.asAdmin('/1.0')).metadata.config;
    const { 'authorization.scriptlet': scriptlet } = await readSettings();
    const setScriptlet = (text: string) =>
      tools.asAdmin('/1.0', 'PATCH', {
        config: { 'authorization.scriptlet': text, 'authorization.client.tls': 'scriptlet' },
      });
    const restore = () => onTestFinished(async () => void (scriptlet && (await setScriptlet(scriptlet))));
    return { ...tools, lab, readSettings, restore, setScriptlet };
  }

  test('a key that renews its certificate stays read-only, and goes with the next token', async () => {
    const { init, keyIn, lab, listAllowed, listNames, namesOf } = await start();
    const { file, folder } = await init({ token: await lab.newToken(), 'read-only': true });
    const [name] = namesOf(keyIn(folder));
    const { certificate, key } = await createIdentity({ commonName: 'renewed', usage: 'client' });
    const renewed = keyIn(temporaryFolder());
    writeFileSync(renewed.certificate, certificate);
    writeFileSync(renewed.key_file, key);
    const url = `${lab.endpoints[0]}/1.0/certificates/${fingerprintOfFile(keyIn(folder).certificate)}`;
    expect((await call(url, keyIn(folder), 'PATCH', { certificate })).status).toBe(200);
    expect(await listAllowed(renewed)).toEqual([]);
    await init({ config: file, token: await lab.newToken(), 'read-only': true });
    expect(await listNames()).not.toContain(name);
  });

  test("somebody else's scriptlet stays, and so does no key", async () => {
    const { init, lab, listNames, readSettings, restore, setScriptlet } = await start();
    restore();
    await setScriptlet('def authorize(details, object, entitlement):\n  return True');
    const before = [await readSettings(), await listNames()];
    const config = join(temporaryFolder(), 'rackwatch.yaml');
    await expect(init({ config, token: await lab.newToken(), 'read-only': true })).rejects.toThrow(
      /scriptlet that init has not written.*incus config trust add rackwatch \| .* init --token - --yes --full-access/s,
    );
    expect([await readSettings(), await listNames()]).toEqual(before);
    expect(readdirSync(dirname(config))).toEqual([]);
  });

  test('the scriptlet that an older init has printed for the configured key is replaced with that key', async () => {
    const { init, keyIn, lab, listAllowed, readSettings, restore, setScriptlet } = await start();
    restore();
    const { file, folder } = await init({ token: await lab.newToken(), 'full-access': true });
    const old = fingerprintOfFile(keyIn(folder).certificate);
    await setScriptlet(oldRecipe(old));
    expect((await init({ config: file })).output).toMatch(/can only read.*lift this limit.*init --read-only/);
    await expect(init({ config: file, 'read-only': true })).rejects.toThrow('the key was not replaced');
    await init({ config: file, token: await lab.newToken() });
    expect(await listAllowed(keyIn(folder))).toEqual([]);
    expect(JSON.stringify(await readSettings())).not.toContain(old);
  });
}
