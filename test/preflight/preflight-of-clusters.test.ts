import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Preflight, preparePreflight } from '../../src/preflight/preflight.ts';
import { type Cluster, createCluster, observe } from '../checks/clusters/cluster.ts';
import { type Member, NOW_SECONDS } from '../checks/clusters/members.ts';
import { anyKind } from '../checks/clusters/properties.ts';
import { inputOf } from '../checks/judging.ts';

const nowMs = NOW_SECONDS * 1000;

const ask = (cluster: Cluster, member: string): Preflight =>
  preparePreflight(inputOf(observe(cluster), { nowMs }))(member);

/** Any cluster of at least two members. One is in this state, and its instances have moved or stopped. */
async function expectOfAny(state: Partial<Member>, check: (away: Preflight, other: Preflight) => void): Promise<void> {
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
  await fc.assert(property, { numRuns: 40 });
}

const off = { hasPower: false, isRunning: false };

test('a member that is off can be rebooted, and another one only if the cluster database keeps its majority', () =>
  expectOfAny(off, (away, other) => {
    expect(away.reasons.filter(({ isUnknown }) => !isUnknown)).toEqual([]);
    const hasQuorum = other.conditions.some(({ text }) => text.startsWith('the cluster database keeps'));
    if (!hasQuorum) expect(other.answer).toBe('no');
  }));

test('while a member is evacuated and off, it can be rebooted, and no other one can', () =>
  expectOfAny({ ...off, isEvacuated: true }, (away, other) => {
    expect(away.reasons.filter(({ isUnknown }) => !isUnknown)).toEqual([]);
    expect(other.answer).toBe('no');
  }));

test('a member that is evacuated already can be rebooted, unless a pool needs all its hosts', () =>
  expectOfAny({ isEvacuated: true }, (away, other) => {
    expect(away.reasons.filter(({ isUnknown, when }) => !isUnknown && when === 'now')).toEqual([]);
    expect(other.answer).toBe('no');
  }));
