import { afterEach, expect, test } from 'vitest';
import { MonitorProbe } from '../../../../src/protocols/ceph/monitor/probe.ts';
import { generousTimeout } from '../../../support/eventually.ts';
import {
  bannerV1,
  bannerV2,
  type FakeMonitor,
  type Greeting,
  startFakeMonitor,
} from '../../../support/fakes/ceph-monitor.ts';
import { withFastTimers } from '../../../support/fast-timers.ts';

const monitors: FakeMonitor[] = [];
afterEach(async () => {
  for (const monitor of monitors.splice(0)) await monitor.close();
});

async function startMonitor(greeting: Greeting): Promise<number> {
  const monitor = await startFakeMonitor(greeting);
  monitors.push(monitor);
  return monitor.port;
}

async function probe(port: number, messenger?: 'v1' | 'v2', signal = generousTimeout()) {
  const address = { host: '127.0.0.1', port, ...(messenger ? { messenger } : {}) };
  const [answer] = await new MonitorProbe([{ label: 'a', addresses: [address] }]).run(signal);
  return answer?.reachable[0];
}

test.each([
  ['v2', { bytes: bannerV2 }, true],
  ['v2', { bytes: bannerV2, slowly: true }, true],
  ['v1', { bytes: bannerV1 }, true],
  [undefined, { bytes: bannerV1, slowly: true }, true],
  [undefined, { bytes: bannerV2 }, true],
  ['v2', { bytes: bannerV1 }, false],
  ['v1', { bytes: bannerV2 }, false],
  [undefined, { bytes: 'SSH-2.0-OpenSSH_9.2p1\r\n' }, false],
  ['v2', { bytes: 'ceph v' }, false],
  ['v2', 'hang up', false],
  ['v2', 'silence', false],
] as const)('if %s is expected and %j is sent, the result is %s', async (messenger, greeting, reachable) => {
  const port = await startMonitor(greeting);
  expect(await withFastTimers(() => probe(port, messenger))).toBe(reachable);
});

test('reports the resolved address of a name, also if nothing responds', async () => {
  const port = await startMonitor({ bytes: bannerV2 });
  const probe = new MonitorProbe([{ label: 'a', addresses: [{ host: 'localhost', port }] }]);
  const run = async () => (await probe.run(generousTimeout()))[0];
  expect(await run()).toMatchObject({ reachable: [true], resolvedAddresses: ['127.0.0.1'] });
  await monitors.pop()?.close();
  expect(await run()).toMatchObject({ reachable: [false], resolvedAddresses: ['127.0.0.1'] });
});

test('a port without a listener is unreachable', async () => {
  const port = await startMonitor({ bytes: bannerV2 });
  await monitors.pop()?.close();
  expect(await probe(port, 'v2')).toBe(false);
});

test('a probe ends with its signal', async () => {
  const port = await startMonitor('silence');
  expect(await probe(port, 'v2', AbortSignal.abort())).toBe(false);
  expect(await probe(port, 'v2', AbortSignal.timeout(20))).toBe(false);
  // The first probe opens no connection.
  await expect.poll(() => monitors.at(-1)?.accepted).toBe(1);
});

test.each([
  ['silence', true],
  ['hang up', false],
] as const)('a monitor that answers with %s has timed out: %s', async (answer, hasTimedOut) => {
  const addresses = [{ host: '127.0.0.1', port: await startMonitor(answer), messenger: 'v2' }] as const;
  const signal = hasTimedOut ? AbortSignal.timeout(20) : generousTimeout();
  expect(await new MonitorProbe([{ label: 'a', addresses }]).run(signal)).toMatchObject([{ hasTimedOut }]);
});

test('every address of every monitor has its own result', async () => {
  const addresses = [
    { host: '127.0.0.1', port: await startMonitor({ bytes: bannerV2 }), messenger: 'v2' },
    { host: '127.0.0.1', port: await startMonitor('hang up'), messenger: 'v1' },
  ] as const;
  const probe = new MonitorProbe([
    { label: 'a', addresses },
    { label: 'b', addresses: [addresses[1]] },
  ]);
  const answers = await probe.run(generousTimeout());
  expect(answers.map(({ monitor, reachable }) => [monitor.label, reachable])).toEqual([
    ['a', [true, false]],
    ['b', [false]],
  ]);
});

test('healthy monitors are probed in turn; while one is unreachable, all are probed', async () => {
  const fakes = await Promise.all([1, 2, 3].map(() => startFakeMonitor({ bytes: bannerV2 })));
  monitors.push(...fakes);
  const addressOf = ({ port }: FakeMonitor) => ({ host: '127.0.0.1', port });
  const probe = new MonitorProbe(fakes.map((fake, i) => ({ label: `${i}`, addresses: [addressOf(fake)] })));
  /** Probed and reachable monitors. */
  const run = async () => {
    const before = fakes.map(({ accepted }) => accepted);
    const answers = await probe.run(generousTimeout());
    const probed = fakes.map(({ accepted }, i) => accepted - (before[i] ?? 0));
    return `${probed.join('')} ${answers.map(({ reachable }) => Number(reachable[0])).join('')}`;
  };
  expect([await run(), await run(), await run()]).toEqual(['111 111', '100 111', '010 111']);
  fakes[2]?.greet('hang up');
  fakes[0]?.greet('hang up');
  expect([await run(), await run()]).toEqual(['111 010', '111 010']);
  fakes[0]?.greet({ bytes: bannerV2 });
  fakes[2]?.greet({ bytes: bannerV2 });
  expect([await run(), await run()]).toEqual(['111 111', '100 111']);
});
