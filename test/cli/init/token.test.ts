import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { PassThrough, Readable } from 'node:stream';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { readToken } from '../../../src/cli/init/access.ts';
import { enrol } from '../../../src/cli/init/enrol.ts';
import { connectTo } from '../../../src/cli/init/lxd-access.ts';
import { acceptDefaults, askUser } from '../../../src/cli/init/prompt.ts';
import { describeRights } from '../../../src/cli/init/rights.ts';
import { parseToken } from '../../../src/cli/init/token.ts';
import { readRights } from '../../../src/protocols/lxd/rights.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { temporaryFile, temporaryFolder } from '../../support/temporary.ts';
import { runCommand } from '../run-command.ts';

const { certificate: cert, fingerprint, key } = await createIdentity({ commonName: 'lxd', usage: 'server' });

const content = { client_name: 'rackwatch', fingerprint, addresses: ['192.0.2.11:8443'], secret: 'f9955c7a' };
const encode = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64');
const token = encode({ ...content, expires_at: '0001-01-01T00:00:00Z' });

test('reads a token after the heading that lxc prints', () => {
  expect(parseToken(`Client rackwatch certificate add token:\n${token}\n`)).toEqual({
    text: token,
    fingerprint,
    addresses: ['192.0.2.11:8443'],
    expiresAtMs: undefined,
    isForIdentity: false,
  });
});

test.each([askUser, acceptDefaults])('asks once for a token that is piped with its heading: case %#', async (open) => {
  const output = new PassThrough({ encoding: 'utf8' });
  const prompt = open(Readable.from([`Client rackwatch certificate add token:\n${token}\n`]), output);
  onTestFinished(prompt.close);
  expect([await readToken(prompt), output.read()]).toEqual([token, 'Token (not shown): \n']);
});

test.each([
  [['--token', token.slice(0, 150)], 1, 'this is not a trust token, or part of it is missing'],
  [['--endpoint', token.slice(0, 150)], 1, 'this is not a trust token'],
  [['--token', encode({ server_name: 'm4', ...content })], 1, 'this token is for a new cluster member'],
  [['--token', token, '--key', 'lxd.key'], 1, '--token creates a key'],
  [[token], 2, 'but got 1: <token>'],
  [[`--tokn=${token}`], 2, '--tokn=<token>'],
  [[`--token${token}`], 2, '--token<token>'],
  [[`-t${token}`], 2, '-t<token>'],
  [['--bmc', `--token=${token}`], 2, '--token=<token>'],
  [['--bmc', token], 1, 'invalid address range: <token>'],
])('a wrong command line does not print the token: case %#', async (args, code, reason) => {
  const result = await runCommand('init', '--yes', '--config', temporaryFile('rackwatch.yaml'), ...args);
  expect([result.code, result.stderr]).toEqual([code, expect.stringContaining(reason)]);
  expect(result.stdout + result.stderr).not.toContain('eyJ');
});

/** LXD 5.21.3 and newer, after its source: it rejects `password`, and has identities with permissions. */
async function startNewerLxd(identity: object) {
  const posts: unknown[] = [];
  const server = createServer({ cert, key }, async (request, response) => {
    if (request.method === 'POST') posts.push([request.url, await json(request)]);
    const answers: Readonly<Record<string, object>> = {
      '/1.0': {
        auth: posts.length > 0 ? 'trusted' : 'untrusted',
        api_extensions: ['explicit_trust_token', 'access_management_tls'],
        environment: { server: 'lxd', server_name: 'm1' },
      },
      '/1.0/auth/identities/current': identity,
    };
    response.end(JSON.stringify({ type: 'sync', metadata: answers[request.url ?? ''] ?? { restricted: false } }));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return { posts, endpoint: `https://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

const identityToken = encode({ ...content, type: 'Client certificate' });
const viewer = { fine_grained: true, effective_permissions: [{ entitlement: 'viewer', url: '/1.0' }] };

test.each([
  [
    'a certificate',
    token,
    {},
    ['/1.0/certificates', { type: 'client', trust_token: token }],
    /has write access: to replace it with a read-only key, run "init"\.$/,
  ],
  [
    'an identity',
    identityToken,
    viewer,
    ['/1.0/auth/identities/tls', { trust_token: identityToken }],
    /can only read \(viewer on \/1\.0\)\.$/,
  ],
])('a newer LXD takes the token of %s', async (_name, text, identity, post, rights) => {
  const { endpoint, posts } = await startNewerLxd(identity);
  const cluster = connectTo(await enrol(parseToken(text), [endpoint], temporaryFolder()));
  onTestFinished(() => cluster.close());
  expect(posts).toEqual([post]);
  const { info } = await cluster.topology(generousTimeout());
  expect(
    describeRights(await readRights((path) => cluster.get(path, generousTimeout()), cluster, info), 'lxd', 'init').join(
      '\n',
    ),
  ).toMatch(rights);
});

test('a server with another certificate does not get the token', async () => {
  const { endpoint, posts } = await startNewerLxd({});
  const folder = temporaryFolder();
  const foreign = parseToken(encode({ ...content, fingerprint: 'a'.repeat(64) }));
  await expect(enrol(foreign, [endpoint], folder)).rejects.toThrow('the token is for the fingerprint aaaaaaaaaaaa');
  expect([posts, readdirSync(folder)]).toEqual([[], []]);
});

test.each([
  [['--token', encode({ ...content, addresses: ['127.0.0.1:1'] })], 'The server only listens on loopback'],
  [['--token', token, '--endpoint', '127.0.0.1:1'], 'add --endpoint'],
  [['--token', ''], 'not a trust token'],
  [['--endpoint', '127.0.0.1:1', '--certificate', '/nowhere/client.crt'], 'does not exist'],
])('names core.https_address if the server may not listen: case %#', async (args, reason) => {
  const { stderr } = await runCommand('init', '--yes', '--config', temporaryFile('rackwatch.yaml'), ...args);
  expect(stderr).toContain(reason);
  expect(stderr).toContain('lxc config set core.https_address=:8443');
});
