import { writeFileSync } from 'node:fs';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { parseInternetUrls } from '../../../../src/cli/init/ask-internet.ts';
import type { CliOptions } from '../../../../src/cli/options.ts';
import { createExecApi } from '../../../../src/demo/exec-server.ts';
import { startDemoRack } from '../../../../src/demo/index.ts';
import type { DemoInstance } from '../../../../src/demo/rack.ts';
import { listen } from '../../../../src/demo/server.ts';
import { runInit } from '../../../cli/init/run-init.ts';
import { temporaryFile } from '../../../support/temporary.ts';

// test/support/labs/internet-outages.ts has the probes that pass, on real servers.
const rack = await startDemoRack(undefined, 1, 'incus', ['incus']);
afterAll(() => rack.close());
const incus = rack.sources['incus'] as { endpoints: [string]; certificate: string; key_file: string };
const access = { endpoint: incus.endpoints[0], certificate: incus.certificate, key: incus.key_file };

test('--yes alone starts no program in an instance', async () => {
  const { output, text } = await runInit(access);
  expect(output + text).not.toMatch(/from:|Instances to send/);
});

test('it tries two instances of each network, and adds none that fails', async () => {
  const { config, output } = await runInit({ ...access, internet: ['a.example.net b.example.org'] });
  const tried = [...output.matchAll(/^! (\w+)\/\S+ was not added: /gm)].map(([, project]) => project);
  expect(tried).toEqual(expect.arrayContaining(['infra', 'web', 'db', 'home']));
  expect(tried.filter((project) => project === 'db')).toHaveLength(2);
  expect(config.sources.probes).toEqual({ derived: true });
});

describe('probes with HTTP in one instance', () => {
  const probesFrom = (from: string, scheme: string) =>
    ['a.example.net', 'b.example.org'].map((host) => ({ url: `${scheme}://${host}/`, from }));
  // They are on different members.
  const [first, second] = ['db/pg1', 'db/redis2'];

  async function initAgain(options: CliOptions, answers?: readonly string[], hasHttps = true) {
    const users = new Set<string>();
    const socket = temporaryFile('exec.socket');
    const run = ({ key }: DemoInstance, argv: readonly string[]) => {
      users.add(key);
      return { exitCode: hasHttps || argv.at(-1)?.startsWith('http:') ? 0 : 28 };
    };
    onTestFinished((await listen(createExecApi({ state: rack.state, run }), socket)).close);
    const { file, text } = await runInit(access);
    const probes = { lxd: { endpoints: [`unix://${socket}`] }, targets: probesFrom(first, 'http') };
    writeFileSync(file, text.replace(/^ {2}probes:\n.*\n/m, `  probes: ${JSON.stringify(probes)}\n`));
    const { config, output } = await runInit({ config: file, ...options }, { isTerminal: true }, answers);
    return { output, targets: config.sources.probes.targets, users: [...users] };
  }

  test('get HTTPS and a second instance', async () => {
    const { targets } = await initAgain({}, Array(20).fill(''));
    expect(targets).toEqual([...probesFrom(first, 'https'), ...probesFrom(second, 'https')]);
  });

  test('get HTTPS with --yes, which starts no program in another instance', async () => {
    expect(await initAgain({})).toMatchObject({ targets: probesFrom(first, 'https'), users: [first] });
  });

  test('keep HTTP if HTTPS does not work there', async () => {
    const { output, targets } = await initAgain({}, undefined, false);
    expect(targets).toEqual(probesFrom(first, 'http'));
    expect(output).toContain(`! ${first} keeps HTTP`);
  });

  test.each([
    ['http://', 'http'],
    ['', 'https'],
  ])('end up like the new ones of --internet %sNAME', async (prefix, scheme) => {
    const { targets } = await initAgain({ internet: [`${prefix}a.example.net`, `${prefix}b.example.org`] });
    expect(targets).toEqual(expect.arrayContaining([...probesFrom(first, scheme), ...probesFrom(second, scheme)]));
    expect(targets.filter(({ url }: { url: string }) => !url.startsWith(`${scheme}:`))).toEqual([]);
  });
});

test.each([
  [['example.net', 'https://example.net/other'], 'two unrelated sites'],
  [['example.net', 'http://example.org/?key=secret'], 'no query'],
  [['a.net b.net c.net d.net e.net'], 'at most 4'],
])('--internet %j is refused', (urls, reason) => expect(() => parseInternetUrls(urls)).toThrow(reason));
