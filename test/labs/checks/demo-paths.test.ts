import { afterAll, beforeAll, expect, test } from 'vitest';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { viewCluster } from '../../../src/model/cluster-view.ts';
import { cutOf } from '../../../src/model/network/paths/path.ts';
import { pathsToDisks } from '../../../src/model/network/paths/to-disks.ts';
import { pathsToInternet } from '../../../src/model/network/paths/to-internet.ts';
import { renderLive } from '../../../src/ui/render.tsx';
import { views } from '../../../src/ui/routes.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';
import { textOf } from '../../ui/render.ts';

let demo: WatchedDemo;

beforeAll(async () => {
  demo = await watchDemo();
  await demo.scrape();
});

afterAll(() => demo?.close());

/** The kinds of links at which any path is cut, each with "all" or "some" instances. */
function listCuts(): readonly string[] {
  const [facts, faults] = [demo.app.facts(), demo.app.verdict().states.pathFaults];
  const cutsByInstance = (viewCluster(facts).instances ?? []).map((instance) =>
    [...pathsToInternet(facts, instance, faults), ...pathsToDisks(facts, instance, faults)].flatMap(
      (path) => cutOf(path)?.kind ?? [],
    ),
  );
  const shareOf = (kind: string) =>
    cutsByInstance.filter((cuts) => cuts.some((cut) => cut === kind)).length / cutsByInstance.length;
  return [...new Set(cutsByInstance.flat())].map((kind) => `${kind} of ${shareOf(kind) > 0.9 ? 'all' : 'some'}`).sort();
}

function expectEveryPageToRender(): void {
  for (const [route, view] of Object.entries(views))
    for (const name of ['langara', 'www2', 'ssd', 'lxd-ssd', '5', 'web', 'frr2', 'sw01'].slice(
      0,
      route.includes(':') ? 9 : 1,
    )) {
      const visit = { app: demo.app, path: '', query: new URLSearchParams(), nowMs: Date.now(), monitoring: {} };
      expect(textOf(renderLive({ ...visit, params: { name, project: 'web' } }, view)), route).not.toMatch(
        /undefined|NaN/,
      );
    }
}

test.each([
  ['switch-leg-lost', []],
  ['port-down', ['port of some']],
  ['osd-full', ['cephPool of all']],
  ['gateway-lost', ['gateway of some']],
  ['copies-lost', ['cephPool of some']],
  ['tunnel-cut', ['tunnel of some']],
  ['transit-lost', ['providers of all']],
  ['quorum-lost', ['monitors of all']],
  ['switch-lost', ['uplink of some']],
  ['member-dies', ['server of some']],
])('%s cuts %j', async (name, expected) => {
  demo.state.resetAll();
  findScenario(name).steps[0]?.act(demo.state);
  for (const minutes of [2, 6, 6]) {
    await passTimeTo(Date.now() + minutes * 60_000);
    await demo.scrape();
    if (listCuts().join() === expected.join()) break;
  }
  expect(listCuts()).toEqual(expected);
  expectEveryPageToRender();
});
