import { expect, onTestFinished, test } from 'vitest';
import { members } from '../../../src/demo/rack.ts';
import { lossesOf } from '../../../src/verdict/history/affected.ts';
import { passTimeTo, passTimeUntil } from '../../support/scenarios/simulated-time.ts';
import { watchDemo } from '../../support/scenarios/watched-demo.ts';
import { renderRecords, rowsOf, textOf } from '../../ui/render.ts';

test('the loss of all servers is one outage until their return, also across a restart', async () => {
  const demo = await watchDemo({ only: ['lxd', 'probes'], minAge: '15s', writesStateFile: true });
  onTestFinished(demo.close);
  const run = async (scrapes: number) => {
    for (let count = 0; count < scrapes; count++) {
      const nextMs = Date.now() + 30_000;
      await demo.render();
      await passTimeUntil(() => Date.now() >= nextMs);
    }
  };
  const records = () => demo.app.evaluator.records;
  const expectOutage = (age: RegExp) => {
    expect(demo.app.verdict().sentence).toBe(
      'Broken: abydos, langara and orilla do not answer, and 6 services are unavailable to clients.',
    );
    expect(demo.app.verdict().incidents).toHaveLength(1);
    expect(rowsOf(renderRecords('/servers', records()), 'Servers').map(([, state]) => state)).toEqual(
      members.map(() => expect.stringMatching(age)),
    );
    expect(textOf(renderRecords('/instances/games/minecraft', records()))).toMatch(age);
    expect(renderRecords('/instances', records())).not.toContain('state ok');
    expect(demo.app.preflight('abydos').answer).not.toBe('yes');
  };
  await run(2);
  for (const { name } of members) demo.state.kill(name);
  await run(2);
  expect(demo.app.verdict().state).toBe('broken');
  await run(8);
  expectOutage(/last seen [56] min ago/);
  expect(await demo.render()).not.toMatch(/^lxd_/m);
  await demo.restart();
  await run(2);
  expectOutage(/last seen [5-7] min ago/);
  expect(records().history.entries).toMatchObject([{ check: 'ClusterSilent', state: 'broken' }]);
  for (const subject of [
    { kind: 'probe', name: '203.0.113.65:25565' },
    { kind: 'instance', name: 'web/blog' },
  ] as const)
    expect(records().uptime([subject], Date.now())?.of(subject).down).toBeGreaterThan(300_000);
  await demo.restart();
  await passTimeTo(Date.now() + 3 * 3_600_000);
  await run(3);
  expectOutage(/last seen 3 h/);
  expect(lossesOf(records().history.entries[0]?.affected, { kind: 'instance', name: 'web/blog' })).toMatchObject([
    { condition: 'down', toMs: records().latest?.input.nowMs },
  ]);
  for (const { name } of members) demo.state.revive(name);
  await run(5);
  expect(demo.app.verdict().state).toBe('ok');
  expect(renderRecords('/', records())).not.toContain('last seen');
});
