import { expect, onTestFinished, test } from 'vitest';
import { instances } from '../../../src/demo/rack.ts';
import { isShortOfCpu } from '../../../src/engine/cpu-shortage.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { freePort } from '../../support/free-port.ts';
import { finish, passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { watchDemo } from '../../support/scenarios/watched-demo.ts';

test.each([
  ['waits for a dead server', { elapsedMs: 9000, busyMs: 900, cpuMs: 100 }, false],
  ['reads a large cluster with a whole core', { elapsedMs: 3000, busyMs: 3000, cpuMs: 2900 }, false],
  ['is held back for a moment', { elapsedMs: 300, busyMs: 300, cpuMs: 10 }, false],
  ['has a quota', { elapsedMs: 3000, busyMs: 2900, cpuMs: 150 }, true],
  ['needs more than a core', { elapsedMs: 9000, busyMs: 8900, cpuMs: 9000 }, true],
])('whether a process is short of CPU time if it %s', (_, use, isShort) => {
  expect(isShortOfCpu(use)).toBe(isShort);
});

test('timeouts of a process that is short of CPU time are one incident, and count again when it is over', async () => {
  let isShort = true;
  // A switch would report the servers that hang here, without a timeout.
  const only = ['lxd', 'ceph', 'ovn', 'frr', 'node', 'dns', 'nsd', 'unbound', 'haproxy', 'probes'];
  const demo = await watchDemo({ only, minAge: '10s', watchCpu: () => () => isShort });
  onTestFinished(demo.close);
  const { app, state } = demo;
  const readTimes = async (count: number) => {
    for (let read = 0; read < count; read++) {
      await passTimeTo(Date.now() + 70_000);
      await finish(app.read(app.deadline()));
      for (let second = 0; second < 12; second++) await passTimeTo(Date.now() + 1000);
      app.update();
    }
    return app.verdict();
  };
  await demo.scrape();
  expect(app.verdict().state).toBe('ok');

  for (const member of ['abydos', 'langara', 'orilla']) state.hang(member);
  const verdict = await readTimes(2);
  expect(verdict.headline).toBe('rackwatch is short of CPU time.');
  expect(verdict.groups.map(({ cause }) => cause.check)).toEqual(['RackwatchOverloaded']);
  expect(app.preflight('abydos').answer).not.toBe('yes');
  expect((await readTimes(2)).state).toBe('unknown');

  isShort = false;
  const checks = findingsOf(await readTimes(3)).map(({ check }) => check);
  expect(checks).toContain('ClusterSilent');
  expect(checks).not.toContain('RackwatchOverloaded');
});

test('a shortage of CPU time hides no outage that rests on an answer, although other probes time out', async () => {
  const demo = await watchDemo({ only: ['probes'], minAge: '10s', watchCpu: () => () => true });
  onTestFinished(demo.close);
  await demo.scrape();
  demo.state.faults.withdrawnPrefixes.add('203.0.113.25/32');
  for (const { name } of instances) if (name.startsWith('blog')) demo.state.faults.deadWebServers.add(name);
  for (let read = 0; read < 30; read++) {
    for (let second = 0; second < 10; second++) await passTimeTo(Date.now() + 1000);
    await demo.render();
  }
  expect(demo.app.verdict().groups.map(({ cause }) => cause)).toMatchObject([
    { check: 'ProbeFailing', state: 'broken', text: expect.stringMatching(/blog.* 503/) },
    { check: 'RackwatchOverloaded' },
  ]);
});

test('a refused connection counts during a shortage of CPU time', async () => {
  const targets = [{ member: 'a', url: `http://127.0.0.1:${await freePort()}` }];
  const demo = await watchDemo({ only: ['node'], keysOf: () => ({ targets }), watchCpu: () => () => true });
  onTestFinished(demo.close);
  await demo.render();
  expect(demo.app.verdict().headline).toBe('node_exporter a does not answer.');
});

test('scrapes whose clients have left while they waited are not rendered', async () => {
  const { app, close } = await watchDemo({ only: ['ceph'] });
  onTestFinished(close);
  let haveLeft = false;
  const first = app.scrape(app.deadline()).finally(() => (haveLeft = true));
  const waiting = [1, 2, 3].map(() => app.scrape(app.deadline(), undefined, () => haveLeft));
  const texts = await finish(Promise.all([first, ...waiting, app.scrape(app.deadline())]));
  expect(texts.map(({ length }) => length > 0)).toEqual([true, false, false, false, true]);
});
