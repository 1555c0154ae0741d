import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Verdict } from '../../../src/verdict/incidents/verdict.ts';
import { createCluster, faults, observe } from '../../checks/clusters/cluster.ts';
import { pick } from '../../checks/clusters/dice.ts';
import { NOW_SECONDS } from '../../checks/clusters/members.ts';
import { anyKind, findingsOf } from '../../checks/clusters/properties.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';

const startMs = NOW_SECONDS * 1000;
const MINUTE_MS = 60_000;

const describe = (verdict: Verdict): readonly string[] =>
  findingsOf(verdict)
    .map(({ cause, key, sinceMs, state }) => `${key} is ${state} since ${sinceMs}, because of ${cause?.thing}`)
    .toSorted();

test('the findings are the same after a restart, with their start', async () => {
  const property = fc.property(fc.gen(), async (value) => {
    const file = temporaryFile('state.json');
    const dice = anyKind(value);
    const cluster = createCluster(dice);
    const before = start(file);
    before.update(viewsOf(observe(cluster)), startMs);
    pick(dice, Object.values(faults))?.(cluster, dice);
    const views = viewsOf(observe(cluster));
    const { verdict } = before.update(views, startMs + MINUTE_MS);
    await before.close();

    const after = start(file);
    after.update(viewsOf(observe(cluster), true), startMs + 2 * MINUTE_MS);
    expect(describe(after.verdict(views, startMs + 3 * MINUTE_MS))).toEqual(describe(verdict));
    await after.close();
  });
  await fc.assert(property, { numRuns: 50 });
});

const ceph = (facts: object): ObservedCluster => ({
  ceph: [{ target: 'cluster', facts: { staleReasons: [], conflicts: [], ...facts } }],
});
const outage = ceph({ pools: [{ name: 'vms', inactivePgs: 9 }] });
const blocked = ceph({ staleReasons: ['no_manager'] });
const checksOf = (verdict: Verdict) => findingsOf(verdict).map(({ check }) => check);

test('an outage that blocks the managers of Ceph is still reported after a restart', () => {
  const file = temporaryFile('state.json');
  start(file).update(viewsOf(outage), startMs);
  const after = start(file);
  after.update(viewsOf(blocked, true), startMs + MINUTE_MS);
  expect(checksOf(after.verdict(viewsOf(blocked), startMs + 2 * MINUTE_MS))).toContain('CephPgsInactive');
});

test('it is also reported hours later', () => {
  const file = temporaryFile('state.json');
  start(file).update(viewsOf(outage), startMs);
  expect(checksOf(start(file).verdict(viewsOf(blocked), startMs + 300 * MINUTE_MS))).toContain('CephPgsInactive');
});

test('a verdict for a page reports a thing that is gone, but neither learns nor forgets anything', () => {
  const server = (...names: readonly string[]): ObservedCluster => {
    const fans = names.map((name) => ({ name, number: name, health: 'ok', hasSpeed: true }));
    return { bmc: [{ target: 'a', facts: { powerOn: true, fans } }] };
  };
  const evaluator = start();
  const missingIn = (verdict: Verdict) =>
    findingsOf(verdict).flatMap(({ check, name, sinceMs }) => (check === 'ExpectedMissing' ? [[name, sinceMs]] : []));
  evaluator.update(viewsOf(server('FAN1', 'FAN2')), 0);
  expect(missingIn(evaluator.verdict(viewsOf(server('FAN1', 'FAN3')), 1))).toEqual([['FAN2 of a', 1]]);
  expect(missingIn(evaluator.update(viewsOf(server('FAN1')), 2).verdict)).toEqual([['FAN2 of a', 2]]);
});
