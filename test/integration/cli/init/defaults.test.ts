import { once } from 'node:events';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { offerRouters, parseRouters } from '../../../../src/cli/init/ask-routers.ts';
import type { Discovery } from '../../../../src/cli/init/render.ts';
import { createExecApi } from '../../../../src/demo/exec-server.ts';
import { type DemoRack, startDemoRack } from '../../../../src/demo/index.ts';
import { shakeHands } from '../../../../src/protocols/tls/handshake.ts';
import { converse, runInit } from '../../../cli/init/run-init.ts';
import { runCommand } from '../../../cli/run-command.ts';
import { temporaryFile } from '../../../support/temporary.ts';

// What --yes answers to the questions whose default is no, and the options that say yes.

let rack: DemoRack;
beforeAll(async () => {
  rack = await startDemoRack();
});
afterAll(() => rack.close());

describe('the certificate of the server', () => {
  function access() {
    const lxd = rack.sources['lxd'] as { endpoints: readonly string[]; certificate: string; key_file: string };
    return { endpoint: lxd.endpoints[0] ?? '', certificate: lxd.certificate, key: lxd.key_file };
  }

  test('is not accepted by --yes', async () => {
    const options = Object.entries(access()).flatMap(([name, value]) => [`--${name}`, value]);
    const { code, stderr, stdout } = await runCommand('init', '--yes', '--config', temporaryFile('x.yaml'), ...options);
    expect([code, stderr]).toEqual([1, expect.stringContaining('was not confirmed')]);
    expect(stdout).toContain('No. To say yes, add --fingerprint');
  });

  test('must match --fingerprint, which may have the format of openssl', async () => {
    await expect(runInit({ ...access(), fingerprint: 'ab'.repeat(32) })).rejects.toThrow(
      'does not match --fingerprint',
    );
    const { fingerprint } = await shakeHands(access().endpoint);
    const { config } = await runInit({
      ...access(),
      fingerprint: fingerprint.toUpperCase().replace(/..(?!$)/g, '$&:'),
    });
    expect(config.sources.lxd.server_fingerprint).toBe(fingerprint);
  });
});

describe('a container with /etc/frr', () => {
  const routers = parseRouters(['infra/frr1']);

  const keys = { forPrograms: async <Keys>(_: unknown, __: unknown, configured: Keys) => configured };

  const discoveryAt = (endpoint: string) =>
    ({ access: { endpoint }, endpoints: [endpoint], lxd: { routers } }) as unknown as Discovery;

  /** A server whose instances have a vtysh that prints nothing. */
  async function startSilentRouters() {
    const commands: string[] = [];
    const run = (_: unknown, argv: readonly string[]) => {
      commands.push(argv.join(' '));
      return { exitCode: 0, stdout: '' };
    };
    const socket = temporaryFile('lxd.socket');
    const server = createExecApi({ state: rack.state, run });
    await once(server.listen(socket), 'listening');
    onTestFinished(() => void server.close());
    return { commands, discovery: discoveryAt(`unix://${socket}`) };
  }

  test('runs no program with --yes', async () => {
    const { commands, discovery } = await startSilentRouters();
    const { output, result } = await converse(undefined, (prompt) => offerRouters(discovery, prompt, keys, undefined));
    expect([result, commands]).toEqual([undefined, []]);
    expect(output).toContain('No. To say yes, add --router infra/frr1\n');
  });

  test('is no router unless FRR answers', async () => {
    const { commands, discovery } = await startSilentRouters();
    const { output, result } = await converse(undefined, (prompt) => offerRouters(discovery, prompt, keys, routers));
    expect(commands.join()).toContain('vtysh');
    expect([result, output]).toEqual([undefined, expect.stringContaining('frr1 was not added')]);
  });

  test('--router adds those that it names and that answer, even if init has not found them', async () => {
    const configured = (rack.sources['frr'] as { routers: { lxd?: { endpoints: string[]; instance: string } }[] })
      .routers;
    const {
      endpoints: [endpoint = ''],
      instance,
    } = configured.findLast(({ lxd }) => lxd)?.lxd ?? expect.unreachable();
    const discovery = { ...discoveryAt(endpoint), lxd: { routers: [] } } as unknown as Discovery;
    const given = parseRouters([`infra/${instance}`, `infra/${instance}`, 'no-such']);
    const { output, result } = await converse(undefined, (prompt) => offerRouters(discovery, prompt, keys, given));
    expect(result?.routers).toEqual([{ name: instance, lxd: { project: 'infra', instance } }]);
    expect(output).toContain('no-such was not added');
  });

  test.each(['', 'a/b/c', 'a b'])('--router %j is refused', (text) => {
    expect(() => parseRouters([text])).toThrow('write NAME or PROJECT/NAME');
  });
});
