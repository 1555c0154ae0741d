import { expect, onTestFinished, test } from 'vitest';
import type { App } from '../../../src/app.ts';
import { startDemoRack } from '../../../src/demo/index.ts';
import { instances } from '../../../src/demo/rack.ts';
import { systemClock, type WallClock } from '../../../src/engine/clock.ts';
import { createClock } from '../../demo/manual-clock.ts';
import { texts } from '../../preflight/asking.ts';
import { askAfterRead, openApp } from '../../preflight/watching.ts';
import { eventually } from '../../support/eventually.ts';
import { finish, startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';

/** Reads these sources of the demo once, and then keeps the results for a long time. */
async function watchCached(names: readonly string[], clock: WallClock = systemClock, ceph: object = {}) {
  const rack = await startDemoRack(clock, 600);
  const cached = { min_age: '10m', stale_after: '1h' };
  const more: Record<string, object> = { ceph, lxd: { collectors: { native: false } } };
  const sources = Object.fromEntries(names.map((name) => [name, { ...rack.sources[name], ...cached, ...more[name] }]));
  onTestFinished(() => rack.close());
  // Connections have a fixed timeout, which a busy machine can exceed. An incomplete read would stay cached.
  const app = await eventually(async () => {
    const candidate = openApp({ sources, not_monitored: ['ceph', 'ovn', 'bgp'] });
    await candidate.read(candidate.deadline());
    const preflight = candidate.preflight('abydos');
    if (preflight.answer !== 'yes') await candidate.close();
    expect(texts(preflight)).toEqual(['yes']);
    return candidate;
  });
  onTestFinished(() => app.close());
  return { app, state: rack.state };
}

const cyclesOf = (app: App) => new Set(app.views().map(({ lastCycle }) => lastCycle));
const sourcesReadSince = (app: App, before: ReturnType<typeof cyclesOf>) => [
  ...new Set(app.views().flatMap(({ lastCycle, source }) => (before.has(lastCycle) ? [] : [source]))),
];

test('a yes reads the sources that it needs again, and a no reads nothing', async () => {
  const { app, state } = await watchCached(['lxd', 'ceph', 'nginx']);
  const first = cyclesOf(app);
  state.faults.expiringCertificates.add('deploy');
  const { answer, notes } = await askAfterRead(app, 'abydos');
  expect(answer).toBe('yes');
  expect(notes).toContainEqual(expect.objectContaining({ check: 'CertificateExpiring' }));
  expect(notes).toContainEqual({ text: expect.stringMatching(/^the system disks of .* are not verified/) });
  // The backups of the demo add a note at some times of the day.
  expect(notes.filter(({ text }) => !text.includes('Backing up instance'))).toHaveLength(3);
  expect(sourcesReadSince(app, first).toSorted()).toEqual(['ceph', 'lxd']);

  state.faults.downOsds.add(4);
  expect(app.preflight('abydos').answer).toBe('yes');
  expect((await askAfterRead(app, 'abydos')).answer).toBe('no');
  const second = cyclesOf(app);
  await askAfterRead(app, 'abydos');
  expect(sourcesReadSince(app, second)).toEqual([]);
});

test('routers that have just stopped are seen', async () => {
  const { app, state } = await watchCached(['lxd', 'frr']);
  for (const instance of instances) if (/^frr[23]$/.test(instance.name)) state.stop(instance);
  expect(texts(await askAfterRead(app, 'abydos'))).toContain('the cluster would have 0 of 3 routers, and needs 1');
});

test('a member that fails to answer the fresh read prevents the yes', async () => {
  startSimulatedTime();
  onTestFinished(stopSimulatedTime);
  const { app, state } = await watchCached(['lxd']);
  state.kill('orilla');
  expect((await finish(askAfterRead(app, 'abydos'))).answer).not.toBe('yes');
});

test('a manager that does not collect again gives no yes', async () => {
  const { app } = await watchCached(['lxd', 'ceph'], createClock(Date.now()), { frozen_after: '1s' });
  expect(texts(await askAfterRead(app, 'abydos'))).toEqual(
    expect.arrayContaining(['unknown', expect.stringContaining('the data of ceph are older than the question')]),
  );
});
