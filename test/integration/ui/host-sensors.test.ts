import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';

// The modules of the demo build their inventory when they are imported.
vi.resetModules();
afterAll(() => void vi.resetModules());
(await import('../../../src/demo/size.ts')).chooseRackSize({ members: 1 });
const { ScenarioRunner } = await import('../../../src/demo/scenario-runner.ts');
const { renderPage } = await import('../../../src/ui/render.tsx');
const { watchDemo } = await import('../../support/scenarios/watched-demo.ts');
const { findRoute, rowsOf, textOf } = await import('../../ui/render.ts');

async function watchServer() {
  const demo = await watchDemo({ only: ['lxd', 'node'], minAge: '10s', writesStateFile: true });
  onTestFinished(() => demo.close());
  await demo.render();
  /** Returns the last `/metrics`. */
  const pass = async (seconds: number) => {
    let metrics = '';
    for (let passed = 0; passed < seconds; passed += 30) {
      await passTimeTo(Date.now() + 30_000);
      metrics = await demo.render();
    }
    return metrics;
  };
  const render = (path: string): string => {
    const { params, view } = findRoute(path);
    const visit = { path: path.slice(1), query: new URLSearchParams(), params, nowMs: Date.now(), monitoring: {} };
    return renderPage({ app: demo.app, ...visit }, view).html;
  };
  return { demo, pass, render };
}

test('only the server page shows the inputs of the mainboard, as unverified', async () => {
  const { pass, render } = await watchServer();
  await pass(60);
  expect(textOf(render('/'))).toMatch(/Hottest sensor [45]\d °C CPU Fastest fan 1,\d{3} rpm nct6798 fan2/);
  const html = render('/servers');
  const names = rowsOf(html, 'Sensors').map(([name]) => name);
  expect(names).toEqual(['CPU', 'nvme0', 'nvme1', 'nct6798 fan1', 'nct6798 fan2']);
  expect(rowsOf(html, 'Unverified sensors')).toEqual([
    ['nct6798 SYSTIN', '33 °C'],
    ['nct6798 CPUTIN', '39 °C'],
    ['nct6798 AUXTIN0', '112 °C'],
  ]);
});

test('an overheating CPU alerts after five minutes, and through a restart, until it has cooled', async () => {
  const { demo, pass, render } = await watchServer();
  const alert = /^rackwatch_alert\{.*"HostOverheating"/m;
  const runner = new ScenarioRunner(demo.state);
  runner.play('cpu-overheats');
  expect((await pass(240)).match(alert)).toBeNull();
  expect(demo.app.verdict().state).toBe('ok');
  expect(await pass(150)).toMatch(alert);
  expect(textOf(render('/'))).toContain('CPU is overheating: it has reached 100 °C, and its limit is 100 °C');
  expect(rowsOf(render('/servers'), 'Sensors')[0]?.slice(0, 4)).toEqual(['CPU', 'overheating', '100 °C', '100 °C']);
  await demo.restart();
  expect(await pass(30)).toMatch(alert);
  runner.reset();
  await pass(60);
  expect(demo.app.verdict().state).toBe('ok');
});
