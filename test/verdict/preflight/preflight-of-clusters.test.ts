import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { FactsView } from '../../../src/engine/insight.ts';
import { redundancyRows } from '../../../src/model/redundancy.ts';
import { type Preflight, preflight } from '../../../src/verdict/preflight/preflight.ts';
import { type Cluster, createCluster, observe } from '../../checks/clusters/cluster.ts';
import { type Member, NOW_SECONDS } from '../../checks/clusters/members.ts';
import { anyKind, assess } from '../../checks/clusters/properties.ts';
import { inputOf } from '../../checks/judging.ts';
import { viewOf } from '../../insights/targets.ts';

const nowMs = NOW_SECONDS * 1000;

function ask(cluster: Cluster, member: string): Preflight {
  const observed = observe(cluster);
  const rowsOf = (facts: FactsView) => redundancyRows(facts, { nowMs }, { expected: [] });
  const input = inputOf(observed, { nowMs, rows: rowsOf(viewOf(observed)) });
  return preflight({ member, verdict: assess(observed), input, computeRedundancyRows: rowsOf });
}

/** Any cluster of at least two members. One is in this state, and its instances have moved or stopped. */
function expectOfAny(state: Partial<Member>, check: (away: Preflight, other: Preflight) => void): void {
  const property = fc.property(fc.gen(), (value) => {
    const cluster = createCluster(anyKind(value));
    const { instances, members } = cluster.members;
    const [other, ...others] = members;
    const away = others.at(-1);
    if (!other || !away) return;
    for (const instance of instances.filter(({ member }) => member === away.name)) instance.state = 'stopped';
    Object.assign(away, state);
    check(ask(cluster, away.name), ask(cluster, other.name));
  });
  fc.assert(property, { numRuns: 40 });
}

test.each([
  ['off', { hasPower: false, isRunning: false }],
  ['evacuated and off', { isEvacuated: true, hasPower: false, isRunning: false }],
])('while a member is %s, it can be rebooted, and no other one can', (_, state) =>
  expectOfAny(state, (away, other) => {
    expect(away.reasons.filter(({ isUnknown }) => !isUnknown)).toEqual([]);
    expect(other.answer).toBe('no');
  }),
);

test('a member that is evacuated already can be rebooted, unless a pool needs all its hosts', () =>
  expectOfAny({ isEvacuated: true }, (away, other) => {
    expect(away.reasons.filter(({ isUnknown, when }) => !isUnknown && when === 'now')).toEqual([]);
    expect(other.answer).toBe('no');
  }));
