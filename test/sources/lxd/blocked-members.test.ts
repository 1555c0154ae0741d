import { expect, test } from 'vitest';
import { verdictOf } from '../../checks/judging.ts';
import { collectOnce } from './collect.ts';
import { cluster } from './fake-cluster.ts';

/** @param messages of the members m1 and m2; a member with a message is blocked, and one without it does not answer */
async function findingsWith(...messages: readonly string[]) {
  const members = messages.map((message, index) => ({
    ...{ server_name: `m${index + 1}`, url: `https://192.0.2.${index + 1}:8443` },
    ...{ status: message === '' ? 'Online' : 'Blocked', message },
  }));
  const { facts } = await collectOnce({ ...cluster, '/1.0/cluster/members?recursion=1': members });
  const targets = members.map(({ message, server_name: target }) => ({ target, up: message !== '', facts: {} }));
  const lxd = [{ target: 'cluster', facts: { members: facts['cluster']?.members, maintenance: [] } }, ...targets];
  const findings = verdictOf({ lxd }).parts.find(({ part }) => part === 'members')?.findings ?? [];
  return findings.map(({ cause, text }) => [text, cause?.thing]);
}

const m1IsOld = ['m1 has an older version than other members, and must be upgraded', undefined];

test('Incus and LXD 5.0 block the older member, for which the silent one waits', async () => {
  expect(await findingsWith('Needs updating to newer version', '')).toEqual([
    m1IsOld,
    ['m2 does not answer rackwatch', 'server.m1'],
  ]);
});

test('later LXD blocks both sides, and only the message tells them apart', async () => {
  const messageOf = (age: string) => `LXD version is ${age} than other members`;
  expect(await findingsWith(messageOf('older'), messageOf('newer'))).toEqual([
    m1IsOld,
    ['m2 has a newer version, and waits until the other members are upgraded', 'server.m1'],
  ]);
});
