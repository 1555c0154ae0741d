import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fingerprintOfFile } from '../../../src/protocols/tls/fingerprint.ts';
import { freePort } from '../../support/free-port.ts';
import { until } from '../../support/labs/lab.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { runCommand } from '../run-command.ts';
import { listKeyFiles } from './read-only-key.ts';
import { runInit } from './run-init.ts';

interface Content {
  readonly addresses: readonly string[];
  readonly expires_at: string;
}

const decode = (token: string): Content => JSON.parse(Buffer.from(token, 'base64').toString());
const change = (token: string, values: object) =>
  Buffer.from(JSON.stringify({ ...decode(token), ...values })).toString('base64');

/** Tests `init --token` with a real server. @param client runs `lxc` or `incus` */
export function testTokens(server: 'lxd' | 'incus', client: (...args: string[]) => Promise<string>): void {
  const newToken = async (...flags: readonly string[]) =>
    (await client('config', 'trust', 'add', ...(server === 'lxd' ? ['--name'] : []), 'rackwatch', ...flags)).trim();

  const expectRefusal = async (token: string, reason: string) => {
    const config = temporaryFile('rackwatch.yaml');
    await expect(runInit({ token, config })).rejects.toThrow(reason);
    expect(readdirSync(dirname(config))).toEqual([]);
  };

  test('a token from standard input gives a working configuration, and works only once', async () => {
    const token = await newToken();
    const { file, output } = await runInit({ token: '-' }, {}, ['Client rackwatch certificate add token:', token]);
    expect(output).toContain('has write access');
    expect(output).not.toContain('not read completely');
    expect(output).not.toContain(token.slice(0, 20));
    expect(await runCommand('check', '--strict', '--config', file)).toMatchObject({ code: 0, stderr: '' });
    expect(await runCommand('dump', '--config', file)).toMatchObject({ code: 0, stderr: '' });
    await expectRefusal(token, 'the server does not recognize the token: it was already used or revoked');
    expect((await runInit({ token, config: file })).output).toContain('but the server already trusts');
  });

  test('a new token replaces the key, on the server and on the disk', async () => {
    const { file, folder } = await runInit({ token: await newToken() });
    const oldId = fingerprintOfFile(join(folder, `${server}.crt`)).slice(0, 12);
    expect(await client('config', 'trust', 'list')).toContain(oldId);
    const { output } = await runInit({ token: await newToken('--restricted', '--projects', 'web'), config: file });
    expect(output).toContain('can change everything in its projects (web)');
    expect(await client('config', 'trust', 'list')).not.toContain(oldId);
    expect(listKeyFiles(folder)).toEqual([`${server}.crt`, `${server}.key`]);
  });

  test('a script is told that the server has no default before its token is used', async () => {
    const token = await newToken();
    await expect(runInit({ token, 'full-access': false })).rejects.toThrow(/--full-access.*has not been used/s);
    expect((await runInit({ token })).output).toContain('has write access');
  });

  test('a wrong fingerprint or secret is refused, and addresses that do not answer are skipped', async () => {
    const token = await newToken();
    await expectRefusal(
      change(token, { fingerprint: '0'.repeat(64) }),
      'the token is for the fingerprint 000000000000',
    );
    await expectRefusal(change(token, { secret: '0'.repeat(64) }), 'the server does not recognize the token');
    const hanging = createServer((socket) => socket.on('error', () => undefined).resume()).listen(0, '127.0.0.1');
    await once(hanging, 'listening');
    onTestFinished(() => void hanging.close());
    const [closed, silent] = [await freePort(), (hanging.address() as AddressInfo).port].map(
      (port) => `127.0.0.1:${port}`,
    );
    await expectRefusal(change(token, { addresses: [closed] }), 'If the server has another address, add --endpoint');
    const { addresses } = decode(token);
    const { config } = await runInit({ token: change(token, { addresses: [closed, silent, ...addresses] }) });
    expect(config.sources[server].endpoints).toContain(`https://${addresses[0]}`);
  });

  test('an expired token is named as such', async () => {
    await client('config', 'set', 'core.remote_token_expiry=1S');
    const token = await newToken();
    await client('config', 'unset', 'core.remote_token_expiry');
    await until(() => Date.now() > Date.parse(decode(token).expires_at), { what: 'the token expires' });
    await expectRefusal(token, 'the token has expired');
  });
}
