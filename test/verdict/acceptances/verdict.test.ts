import { expect, test } from 'vitest';
import type { CheckInput } from '../../../src/checks/framework/check.ts';
import { listServices } from '../../../src/model/redundancy/services.ts';
import { computeVerdict, findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { Acceptance } from '../../../src/verdict/silences/acceptances/acceptance.ts';
import { appendAcceptances, readAcceptances } from '../../../src/verdict/silences/acceptances/files.ts';
import { inputOf } from '../../checks/judging.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { renderAt } from '../../ui/render.ts';
import { start, viewsOf } from '../assessing.ts';
import { lxd } from '../small-cluster.ts';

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

const newFile = (): string => temporaryFile('state.json');
const blocked = { check: 'MemberBlocked', thing: 'server.a' };
const offline = { check: 'MemberOffline', thing: 'server.a', untilMs: 1000 };
const appendAcceptance = (file: string, acceptance: Acceptance) => appendAcceptances(file, [acceptance]);

/** Starts a process, and returns a function that scrapes it. */
function watch(file: string) {
  const evaluator = start(file);
  return (observed: ObservedCluster, nowMs = 0) => evaluator.update(viewsOf(observed), nowMs).verdict;
}

const judge = (file: string, observed: ObservedCluster, more: Partial<CheckInput> = {}) =>
  computeVerdict(inputOf(observed, more), undefined, readAcceptances(file));

test('an accepted fault stays visible until its date, without making a part degraded', () => {
  const file = newFile();
  const evaluate = watch(file);
  expect(evaluate(clusterWith('blocked')).state).toBe('degraded');
  appendAcceptance(file, { ...blocked, untilMs: 1000 });
  const verdict = evaluate(clusterWith('blocked'));
  expect([verdict.state, verdict.sentence]).toEqual(['ok', 'All is well.']);
  expect(findingsOf(verdict)).toMatchObject([{ ...blocked, acceptedUntilMs: 1000 }]);
  expect(evaluate(clusterWith('blocked'), 1000).state).toBe('degraded');
});

test('an instance that has stopped by itself stays accepted with the state that 0.5.0 has stored', () => {
  const file = newFile();
  const ended = { ...instance, state: 'stopped', lastPowerRunning: false, nics: [], pools: [] };
  const observed = lxd({ instances: [{ ...ended, stopReason: 'itself' }] });
  expect(judge(file, observed).sentence).toBe('Broken: p/i has stopped by itself.');
  appendAcceptance(file, { check: 'InstanceEndedByItself', thing: 'instance.p.i', state: 'degraded', untilMs: 1000 });
  expect(judge(file, observed).state).toBe('ok');
});

test('a fault that comes and goes stays accepted, also across a restart', () => {
  const file = newFile();
  const evaluate = watch(file);
  appendAcceptance(file, { ...blocked, untilMs: 1000 });
  for (const status of ['blocked', 'online', 'blocked', 'online'])
    expect(evaluate(clusterWith(status)).state).toBe('ok');
  expect(watch(file)(clusterWith('blocked')).state).toBe('ok');
});

test('an acceptance takes the state that is first seen, and covers no worse one', () => {
  const file = newFile();
  appendAcceptance(file, offline);
  expect(watch(file)(clusterWith('offline')).state).toBe('ok');
  expect(readAcceptances(file).get('MemberOffline server.a')?.state).toBe('broken');
  appendAcceptance(file, { ...offline, state: 'degraded' });
  expect(watch(file)(clusterWith('offline')).state).toBe('broken');
  appendAcceptance(file, offline);
  expect(watch(file)(clusterWith('offline')).state).toBe('ok');
});

test('an effect that is worse than its accepted cause is not accepted, and the page lists it first', () => {
  const file = newFile();
  const powerSupplies = [{ id: '1', name: 'PS1', isPresent: true, isFailurePredicted: true }];
  const components = [{ kind: 'system', id: '1', name: 'System', health: 'critical' }];
  const observed = { bmc: [{ target: 'a', facts: { powerOn: true, powerSupplies, components } }] };
  appendAcceptance(file, { check: 'BmcPsuFailurePredicted', thing: 'supply.a.1', untilMs: 1000 });
  const verdict = judge(file, observed);
  expect(
    findingsOf(verdict).map(({ acceptedUntilMs, cause, state }) => [state, cause?.thing, acceptedUntilMs]),
  ).toEqual([
    ['degraded', undefined, 1000],
    ['degraded', 'supply.a.1', undefined],
  ]);
  expect(renderAt('/', observed, { verdict })).toContain('<article class="card incident degraded"');
});

test('an accepted target that does not answer leaves no finding about rackwatch itself', () => {
  const file = newFile();
  appendAcceptance(file, { check: 'BmcSilent', thing: 'target.bmc.a', untilMs: 1000 });
  const verdict = watch(file)({ bmc: [{ target: 'a', up: false, facts: {} }] });
  expect([verdict.state, findingsOf(verdict).map(({ check }) => check)]).toEqual(['ok', ['BmcSilent', 'TargetSilent']]);
});

test('an accepted server does not hide that a second failure causes an outage', () => {
  const file = newFile();
  appendAcceptance(file, offline);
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
    const rows = listServices(inputOf(observed).facts, { nowMs: 0 }).rows;
    return judge(file, observed, { rows, servers: { a: 'a', b: 'b', c: 'c' } });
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
  appendAcceptance(file, offline);
  const verdict = judge(file, { ...clusterWith('offline'), ...observed });
  expect(verdict.parts.find((candidate) => candidate.part === part)?.state).toBe('broken');
});

test('the sentence of a part mentions its accepted findings', () => {
  const file = newFile();
  appendAcceptance(file, { ...blocked, untilMs: 1000 });
  const [members] = watch(file)(clusterWith('blocked')).parts;
  expect([members?.part, members?.sentence]).toEqual(['members', 'No fault except 1 accepted finding.']);
});
