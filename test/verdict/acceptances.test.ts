import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { CheckInput } from '../../src/checks/check.ts';
import { redundancyRows } from '../../src/model/redundancy.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { Acceptances, appendAcceptance, readAcceptances } from '../../src/verdict/acceptances.ts';
import { computeVerdict, type Verdict } from '../../src/verdict/verdict.ts';
import { inputOf, targetsOf } from '../checks/judging.ts';
import type { ObservedCluster } from '../insights/targets.ts';

const member = (name: string, status: string) => ({ name, url: `https://${name}:8443`, status, roles: [] });
const instance = { project: 'p', name: 'i', kind: 'container', member: 'a', state: 'error', lastPowerRunning: true };
const clusterWith = (status: string): ObservedCluster => ({
  lxd: [
    {
      target: 'cluster',
      facts: {
        members: [member('a', status), member('b', 'online')],
        maintenance: [],
        histories: [],
        instances: status === 'offline' ? [{ ...instance, nics: [], pools: [] }] : [],
      },
    },
    { target: 'b', facts: {} },
  ],
});

const newFile = (): string => join(mkdtempSync(join(tmpdir(), 'acceptances-')), 'state.json');
const blocked = { check: 'MemberBlocked', thing: 'server.a' };

/** Does the same as a running rackwatch at each scrape. */
function watch(file: string, acceptances = new Acceptances(createLogger('silent'))) {
  let previous: Verdict | undefined;
  return (observed: ObservedCluster, nowMs = 0, more: Partial<CheckInput> = {}) => {
    const verdict = computeVerdict(inputOf(observed, { nowMs, ...more }), previous, acceptances.read(file));
    acceptances.update(
      file,
      verdict.parts.flatMap(({ findings }) => findings),
      nowMs,
    );
    previous = verdict;
    return verdict;
  };
}

test('an accepted fault stays visible until its date, without making a part degraded', () => {
  const file = newFile();
  const evaluate = watch(file);
  expect(evaluate(clusterWith('blocked')).state).toBe('degraded');
  appendAcceptance(file, { ...blocked, untilMs: 1000 });
  const verdict = evaluate(clusterWith('blocked'));
  expect([verdict.state, verdict.sentence]).toEqual(['ok', 'All is well.']);
  expect(verdict.parts.flatMap(({ findings }) => findings)).toMatchObject([{ ...blocked, acceptedUntilMs: 1000 }]);
  expect(evaluate(clusterWith('blocked'), 1000).state).toBe('degraded');
  expect(readAcceptances(file).size).toBe(0);
});

test('an acceptance ends with the fault: the next one is reported', () => {
  const file = newFile();
  const evaluate = watch(file);
  appendAcceptance(file, { ...blocked, untilMs: 1000 });
  expect(
    [clusterWith('blocked'), clusterWith('online'), clusterWith('blocked')].map((cluster) => evaluate(cluster).state),
  ).toEqual([...['ok', 'ok', 'degraded']]);
});

test('an acceptance ends when the fault gets worse, and survives a restart until then', () => {
  const file = newFile();
  const entry = { check: 'MemberOffline', thing: 'server.a', untilMs: 1000 };
  appendAcceptance(file, entry);
  expect(watch(file)(clusterWith('offline')).state).toBe('ok');
  expect(readAcceptances(file).get('MemberOffline server.a')?.state).toBe('broken');
  expect(watch(file)(clusterWith('offline')).state).toBe('ok');
  appendAcceptance(file, { ...entry, state: 'degraded' });
  expect(watch(file)(clusterWith('offline')).state).toBe('broken');
});

test('an acceptance is kept while the information about its fault is missing', () => {
  const file = newFile();
  const evaluate = watch(file);
  appendAcceptance(file, { ...blocked, untilMs: 1000 });
  const targets = targetsOf(clusterWith('online')).map((target) => ({ ...target, partial: ['members'] }));
  expect(evaluate(clusterWith('blocked'), 1).state).toBe('ok');
  expect(evaluate(clusterWith('online'), 2, { targets }).parts[0]?.state).toBe('ok');
  expect(evaluate(clusterWith('blocked'), 3).state).toBe('ok');
  evaluate(clusterWith('online'), 4);
  expect(readAcceptances(file).size).toBe(0);
});

test('an acceptance ends with the fault although something else has been unknown for a long time', () => {
  const file = newFile();
  const evaluate = watch(file);
  appendAcceptance(file, { ...blocked, untilMs: 1000 });
  const withoutBmc = (status: string) => ({ ...clusterWith(status), bmc: [{ target: 'b', up: false, facts: {} }] });
  evaluate(withoutBmc('blocked'), 1);
  evaluate(withoutBmc('blocked'), 2);
  expect(readAcceptances(file).size).toBe(1);
  evaluate(withoutBmc('online'), 3);
  expect(readAcceptances(file).size).toBe(0);
});

test('an accepted server does not hide that a second failure causes an outage', () => {
  const file = newFile();
  appendAcceptance(file, { check: 'MemberOffline', thing: 'server.a', untilMs: 1000 });
  const answers = { up: true, connected: true, model: 'clustered' };
  const withServers = (...servers: readonly object[]) => ({
    ...clusterWith('offline'),
    ovn: [
      {
        facts: {
          databases: [{ db: 'northbound', servers: servers.map((server, i) => ({ server: 'abc'[i], ...server })) }],
        },
      },
    ],
  });
  const evaluate = (observed: ObservedCluster) => {
    const rows = redundancyRows(inputOf(observed).facts, { nowMs: 0 }, { expected: [] });
    return watch(file)(observed, 0, { rows, servers: { a: 'a', b: 'b', c: 'c' } });
  };
  expect(evaluate(withServers({ up: false }, answers, answers)).state).toBe('ok');
  const outage = evaluate(withServers({ up: false }, { up: false }, { ...answers, connected: false }));
  expect([outage.state, outage.parts.find(({ part }) => part === 'network')?.state]).toEqual(['broken', 'broken']);
});

test.each<[part: string, observed: ObservedCluster]>([
  [
    'storage',
    {
      ceph: [
        {
          facts: {
            staleReasons: [],
            osds: ['a', 'b'].map((host) => ({ id: host, member: host, up: false, in: true })),
            pools: [{ name: 'vms', inactivePgs: 3 }],
          },
        },
      ],
    },
  ],
  [
    'services',
    {
      haproxy: [
        {
          facts: {
            service: { project: 'p', name: 'lb', member: 'b' },
            answers: true,
            servers: ['i', 'other'].map((name) => ({ backend: 'web', name, address: '', isUp: false })),
          },
        },
      ],
    },
  ],
])('an accepted server does not hide an outage of %s with a second cause', (part, observed) => {
  const file = newFile();
  appendAcceptance(file, { check: 'MemberOffline', thing: 'server.a', untilMs: 1000 });
  const verdict = watch(file)({ ...clusterWith('offline'), ...observed });
  expect(verdict.parts.find((candidate) => candidate.part === part)?.state).toBe('broken');
});

test('the sentence of a part mentions its accepted findings', () => {
  const file = newFile();
  appendAcceptance(file, { ...blocked, untilMs: 1000 });
  const [members] = watch(file)(clusterWith('blocked')).parts;
  expect([members?.part, members?.sentence]).toEqual(['members', 'No fault except 1 accepted finding.']);
});
