import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { passTimeTo, passTimeUntil } from '../../support/scenarios/simulated-time.ts';

// The modules of the demo build their inventory when they are imported.
vi.resetModules();
afterAll(() => void vi.resetModules());
(await import('../../../src/demo/size.ts')).chooseRackSize({ members: 1 });
const { ScenarioRunner } = await import('../../../src/demo/scenario-runner.ts');
const { scenarios } = await import('../../../src/demo/scenarios/index.ts');
const { renderPage } = await import('../../../src/ui/render.tsx');
const { watchDemo } = await import('../../support/scenarios/watched-demo.ts');
const { findRoute, linksOf, renderRecords, rowsOf, textOf } = await import('../../ui/render.ts');

/** Plays a scenario for five minutes, after which the last facts of a silent server have expired. */
async function openPages(scenario: string, only?: readonly string[]) {
  const demo = await watchDemo({ only, minAge: '10s', writesStateFile: true });
  onTestFinished(() => demo.close());
  await demo.render();
  for (let step = 0; step < 60; step++) {
    if (step === 6) new ScenarioRunner(demo.state).play(scenario);
    await passTimeTo(Date.now() + 5000);
    await demo.render();
  }
  return (path: string): string => {
    const { params, view } = findRoute(path);
    const query = new URLSearchParams(path === '/search' ? 'q=jellyfin' : '');
    return renderPage({ app: demo.app, path: path.slice(1), query, params, nowMs: Date.now(), monitoring: {} }, view)
      .html;
  };
}

const misplaced = /.{0,40}(\b(members?|clusters?|rack|redundancy|servers|ceph|osds?|ovn|default)\b).{0,40}/gi;
const noPages = /^\/(assets|runbooks|api|metrics|config)/;

test.each(scenarios.map(({ name }) => name))('in %s, no page speaks of what one server lacks', async (scenario) => {
  const render = await openPages(scenario);
  const paths = new Set(['/', '/search']);
  for (const path of paths) {
    const html = render(path);
    // A command has the released name of its thing.
    expect.soft(textOf(html.replaceAll(/<code class="command">.*?<\/code>/gs, '')).match(misplaced), path).toBeNull();
    expect.soft(html, path).not.toMatch(/<th [^>]*>(<a [^>]*>)?Server</);
    for (const { pathname } of linksOf(html).map((link) => new URL(link, `http://localhost${path}`)))
      if (!noPages.test(pathname)) paths.add(pathname);
  }
  expect([...paths]).toContain('/instances/default/jellyfin');
});

/** The names of the tabs, each with its mark. */
const tabsOf = (html: string) =>
  textOf(/<nav.*<\/nav>/.exec(html)?.[0].replaceAll(/<span[^>]*title="(\w+)">/g, ':$1') ?? '');

test('the overview lists the instances with their services and uptime, the faulty one first', async () => {
  const html = (await openPages('service-dies'))('/');
  const rows = rowsOf(html, 'Instances');
  expect(rows).toHaveLength(8);
  expect(rows[0]?.slice(0, 3)).toEqual(['jellyfin', 'has a fault', 'port 8096']);
  expect(rows[1]?.slice(0, 4)).toEqual(['gitea', 'running', 'port 80', '100 %']);
  expect(tabsOf(html)).toBe('Overview Probes:Broken Server Instances:Broken Storage Network Services History Week');
  // In the headline and as the title of its card.
  expect(textOf(html).match(/closes the connection/g)).toHaveLength(2);
});

test('a fault of a disk marks the tab Storage, which lists it', async () => {
  const html = (await openPages('system-disk-fills'))('/storage');
  expect(tabsOf(html)).toContain('Server Instances Storage:Degraded');
  expect(rowsOf(html, 'File systems')[0]?.slice(0, 3)).toEqual(['/', 'nearly full', '94 %']);
});

test('without node_exporter, the pages say what they lack', async () => {
  const render = await openPages('system-disk-fills', ['lxd']);
  expect(textOf(render('/'))).toContain('Instance CPU');
  expect(textOf(render('/monitoring'))).toMatch(/full system disks.*apt install/);
});

test.each([
  ['without planned work', false, 'broken', 'down'],
  ['under planned work', true, 'degraded', 'planned'],
])(
  '%s, the instances of the dead server look alike, with or without a probe',
  async (_, isPlanned, state, condition) => {
    const demo = await watchDemo({ only: ['lxd', 'probes'], minAge: '10s', writesStateFile: true });
    onTestFinished(() => demo.close());
    if (isPlanned) demo.plan('server.homelab', 3600);
    for (let step = 0; step < 10; step++) {
      if (step === 3) demo.state.kill('homelab');
      const nextMs = Date.now() + 15_000;
      await demo.render();
      await passTimeUntil(() => Date.now() >= nextMs);
    }
    const { availability, ...verdict } = demo.app.verdict();
    expect(verdict.state).toBe(state);
    expect(availability.filter((entry) => entry.kind === 'instance' && entry.condition === condition)).toHaveLength(7);
    const rows = rowsOf(renderRecords('/instances', demo.app.evaluator.records), 'Instances');
    expect(rows.map(([, word]) => word)).toEqual(Array(8).fill(expect.stringMatching(/^last seen [12] min ago$/)));
  },
);
