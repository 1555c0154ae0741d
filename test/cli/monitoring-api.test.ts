import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { listen } from '../../src/demo/server.ts';
import { SourceError } from '../../src/engine/errors.ts';
import { HttpClient } from '../../src/protocols/http/client.ts';
import { createIdentity } from '../../src/self-signed.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { runCommand } from './run-command.ts';

const identity = await createIdentity({ commonName: 'monitoring', usage: 'server', hosts: ['127.0.0.1'] });
const basic = (login: string) => `Basic ${Buffer.from(login).toString('base64')}`;

/** Records the requests, and answers each with status 500. */
async function startServer() {
  const requests: { readonly url?: string | undefined; readonly login?: string | undefined }[] = [];
  const server = createServer({ cert: identity.certificate, key: identity.key }, ({ headers, url }, response) => {
    requests.push({ url, login: headers.authorization });
    response.writeHead(500).end();
  });
  const { close, port } = await listen(server);
  onTestFinished(close);
  return { requests, host: `127.0.0.1:${port}` };
}

function enterFolder(files: Readonly<Record<string, string>>): string {
  const [before, folder] = [process.cwd(), temporaryFolder()];
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  process.chdir(folder);
  onTestFinished(() => process.chdir(before));
  return folder;
}

const configure = (url: string, settings: object) =>
  enterFolder({
    'ca.crt': identity.certificate,
    password: 'sesame',
    'rackwatch.yaml': JSON.stringify({
      sources: { ceph: { managers: ['http://127.0.0.1:1'] } },
      links: { alertmanager: url, prometheus: url, ...settings },
    }),
  });

/** Sends nothing, because the default ports of this machine may belong to somebody's monitoring. */
function interceptRequests() {
  const spy = vi.spyOn(HttpClient.prototype, 'request').mockRejectedValue(new SourceError('connect', 'refused'));
  onTestFinished(() => spy.mockRestore());
  return () => [...new Set(spy.mock.contexts.map((client) => (client as HttpClient).endpoint))].toSorted();
}

describe('rehearse', () => {
  const command = ['rehearse', 'Outage'];

  test.each([
    ['the URL', 'me:sesame@', {}, basic('me:sesame')],
    ['a password file', '', { user: 'me', password_file: 'password' }, basic('me:sesame')],
    ['a token file', '', { token_file: 'password' }, 'Bearer sesame'],
  ])('uses links with its CA and the login of %s, and prints no secret', async (_, userInfo, settings, login) => {
    const { host, requests } = await startServer();
    configure(`https://${userInfo}${host}/prefix?key=sesame`, { ca_file: 'ca.crt', ...settings });
    const { code, stderr, stdout } = await runCommand(...command);
    expect(requests[0]).toEqual({ login, url: expect.stringMatching(/^\/prefix\/api\/.*key=sesame$/) });
    expect([code, stderr]).toEqual([1, expect.stringContaining(`https://${host} returns 500 for /prefix/api/`)]);
    expect(stdout + stderr).not.toContain('sesame');
  });

  test('reads links from the file of --config, and refuses a missing one', async () => {
    const { host, requests } = await startServer();
    const folder = configure(`https://${host}`, { ca_file: 'ca.crt' });
    const file = join(folder, 'rack2.yaml');
    renameSync(join(folder, 'rackwatch.yaml'), file);
    const missing = await runCommand(...command, '--config', 'gone.yaml');
    expect(missing).toMatchObject({ code: 1, stderr: expect.stringContaining('gone.yaml') });
    await runCommand(...command, '--config', file);
    expect(requests).not.toEqual([]);
  });

  test('sends nothing to a server that it cannot verify', async () => {
    const { host, requests } = await startServer();
    configure(`https://me:sesame@${host}`, {});
    const { code, stderr } = await runCommand(...command);
    expect([code, requests, stderr]).toEqual([1, [], expect.stringMatching(/certificate/)]);
    expect(stderr).not.toContain('sesame');
  });

  test('names a missing file of links', async () => {
    configure('https://127.0.0.1:1', { ca_file: 'gone.crt' });
    expect(await runCommand(...command)).toMatchObject({ code: 1, stderr: expect.stringContaining('gone.crt') });
  });

  test('a flag wins, and its server gets neither the login nor the trust of links', async () => {
    const [linked, flagged] = [await startServer(), await startServer()];
    configure(`https://${linked.host}`, { ca_file: 'ca.crt', token_file: 'password' });
    const { stderr } = await runCommand(...command, '--alertmanager', `https://${flagged.host}`);
    expect(stderr).toMatch(new RegExp(`${flagged.host}.*certificate`));
    expect([linked.requests, flagged.requests]).toEqual([[], []]);
  });

  test('without links, it asks this host and prints no warning', async () => {
    const endpoints = interceptRequests();
    enterFolder({ 'rackwatch.yaml': 'sources: { ceph: { managers: ["http://127.0.0.1:1"] } }' });
    expect(await runCommand(...command)).toMatchObject({ code: 1, stderr: 'rackwatch: refused\n' });
    expect(endpoints()).toEqual(['http://127.0.0.1:9093']);
  });

  test.each([
    ['is not valid', () => enterFolder({ 'rackwatch.yaml': 'links: { alertmanager: "http://me:sesame@a' })],
    ['is a folder', () => mkdirSync(join(enterFolder({}), 'rackwatch.yaml'))],
  ])('if the configuration %s, it says so and asks this host', async (problem, prepare) => {
    const endpoints = interceptRequests();
    prepare();
    const { stderr } = await runCommand(...command);
    expect(stderr).toMatch(
      new RegExp(`rackwatch.yaml ${problem}.*links.alertmanager and its login are not known. Trying`),
    );
    expect(stderr).not.toContain('sesame');
    expect(endpoints()).toEqual(['http://127.0.0.1:9093']);
  });
});
