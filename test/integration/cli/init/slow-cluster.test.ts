import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Progress } from '../../../../src/cli/init/progress.ts';
import { LxdServer } from '../../../../src/protocols/lxd/server.ts';
import { apiHosts, type Platform, startPlatform, withAddresses } from '../../../cli/init/fake-platform.ts';
import { runInit } from '../../../cli/init/run-init.ts';
import { httpOnSocket } from '../../../support/fakes/http-on-socket.ts';

const platform: Platform = {
  networks: [{ name: 'UPLINK', project: 'default', type: 'physical', ofMember: () => ({ parent: 'eth1' }) }],
  devices: (number) => ({ eth0: withAddresses(`192.0.2.1${number}/24`), eth1: withAddresses() }),
  instances: [{ name: 'frr1', location: 'm1', address: '192.0.2.1/24', type: 'container' }],
};
const links = [
  { device: 'eth1', role: 'uplink' },
  { device: 'eth0', role: 'hosts' },
];

test('shows what it waits for, names the request that timed out, and waits once for a hanging member', async () => {
  const { close, endpoint } = await httpOnSocket(() => undefined);
  const server = new LxdServer({ endpoint, maxBodyBytes: 1000 });
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => {
    vi.useRealTimers();
    write.mockRestore();
    return server.close().then(close);
  });
  const progress = new Progress();
  const step = progress.step('links', server, async (read) => [
    await read('/a', { target: 'm2' }),
    await read('/b', { target: 'm2' }),
  ]);
  vi.advanceTimersByTime(60_000);
  expect(await step).toEqual([undefined, undefined]);
  expect(write).toHaveBeenCalledWith('  after 10 s, still reading: links\n');
  expect([...progress.missed]).toEqual([['links', expect.stringContaining('/a?target=m2 timed out')]]);
});

test.each([
  [/state\?target=m2|files/, ['links', 'routers'], 'frr '],
  [/UPLINK|storage-pools|instances\?/, ['uplinks', 'storage pools', 'instances'], 'ceph'],
])('a second run adds what the first has missed at %s', async (paths, subjects, unknown) => {
  let isBusy = true;
  const endpoint = await startPlatform({ ...platform, fails: (url) => isBusy && paths.test(url) });
  const { file, output } = await runInit({ endpoint }, {}, []);
  for (const subject of subjects) expect(output).toContain(`! The ${subject} were not read completely: /1.0/`);
  expect(output).toContain(`! ${unknown}  unknown, because a request failed`);
  isBusy = false;
  const second = await runInit({ config: file }, {}, []);
  expect(second.config.sources.lxd.links).toEqual(links);
  expect(second.output).toContain('Run vtysh in ');
  expect(second.output).not.toContain('not read completely');
  expect((await runInit({ config: file }, {}, [])).text).toBe(second.text);
});

test('adds the daemons of Ceph unless the user refuses, and leaves links that a pattern covers', async () => {
  const urls = apiHosts.map((host) => `http://${host}:9283`);
  const managers = (count: number) => Object.fromEntries(urls.slice(0, count).map((url) => [url, '']));
  const { file, text } = await runInit(
    { endpoint: await startPlatform({ ...platform, instances: [] }) },
    { managers: managers(1) },
  );
  writeFileSync(file, text.replace('device: eth0', 'device: eth*'));
  const { config } = await runInit({ config: file }, { managers: managers(3), monitors: apiHosts }, ['none', '', 'no']);
  expect([config.sources.ceph, config.sources.lxd.links.length]).toEqual([{ managers: urls }, 2]);
});
