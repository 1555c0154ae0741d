import { expect, test } from 'vitest';
import type { TargetView } from '../../../src/engine/target.ts';
import { isUrgent } from '../../../src/verdict/incidents/urgency.ts';
import { adviceOf } from '../../../src/verdict/text/advice.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';

const failures = {
  refuses: { code: 'connect', message: 'connect ECONNREFUSED 192.0.2.2:8443' },
  local: { code: 'connect', message: 'connect ECONNREFUSED /var/lib/incus/unix.socket' },
  silent: { code: 'timeout', message: 'timed out after 9 s' },
};
type Failures = Readonly<Record<string, keyof typeof failures>>;

/** The first three members are voters, and a router has a session with each member whose daemon is not `stopped`. */
function watchCluster(names = ['m1', 'm2', 'm3']) {
  const stateFile = temporaryFile('state');
  let evaluator = start(stateFile);
  let nowMs = Date.parse('2027-01-01');
  const read = (failed: Failures, { stopped = [] as string[], hasOldList = true, targets = names } = {}) => {
    const members = names.map((name, index) => {
      const status = failed[name] && !failed['cluster'] ? 'offline' : 'online';
      return { name, url: '', status, roles: index < 3 ? ['database'] : [] };
    });
    const ofIncus = ['cluster', ...targets].map((target) => {
      const facts = target === 'cluster' ? { clustered: true, members } : {};
      const kind = failed[target];
      const [view] = viewsOf({ incus: [{ target, facts, up: !kind }] });
      const outcomes = kind ? [{ collector: 'any', failure: failures[kind] }] : [];
      return { ...view, lastCycle: { outcomes }, ...(hasOldList && { snapshot: { facts } }) } as unknown as TargetView;
    });
    const peers = names.map((name) => {
      return {
        name,
        description: name,
        vrf: 'default',
        families: {},
        otherFamilies: {},
        established: !stopped.includes(name),
      };
    });
    const views = [...ofIncus, ...viewsOf({ frr: [{ target: 'r1', facts: { peers } }] })];
    evaluator.update(views, nowMs + 60_000);
    nowMs += 120_000;
    const { incidents, state } = evaluator.update([...views], nowMs).verdict;
    return { state, incidents: incidents.map((one) => [one.cause.text, adviceOf(one.causes).action, isUrgent(one)]) };
  };
  read({});
  const restart = async () => {
    await evaluator.close();
    evaluator = start(stateFile);
  };
  return { read, restart };
}

test.each([
  ['refuses', 'the Incus daemon on m2 is down', 'Check the Incus daemon on m2, where connections are refused'],
  ['silent', 'm2 is offline', 'Check the power and the console of m2'],
] as const)('an offline member (%s) is urgent: %s', (m2, text, action) => {
  expect(watchCluster().read({ m2 })).toEqual({ state: 'broken', incidents: [[text, action, true]] });
});

test.each([
  ['refuses', 'is down', 'Start the Incus daemon on m2 and m3'],
  ['silent', 'does not answer', 'Check the power and the network of m2 and m3, then Incus'],
] as const)('a lost quorum (%s) is one incident until the voters return', async (kind, problem, action) => {
  const { read, restart } = watchCluster();
  const text = `the cluster database has no quorum, because Incus ${problem} on m2 and m3`;
  const expected = { state: 'broken', incidents: [[text, action, true]] };
  const failed = { cluster: 'silent', m2: kind, m3: kind } as const;
  const later = { stopped: ['m2', 'm3'], hasOldList: false };
  expect(read(failed, { ...later, hasOldList: true })).toEqual(expected);
  expect(read({ ...failed, m1: 'silent' }, later), 'after m1 has timed out too').toEqual(expected);
  await restart();
  for (let reads = 0; reads < 3; reads++) expect(read(failed, { ...later, targets: [] })).toEqual(expected);
  expect(read({})).toEqual({ state: 'ok', incidents: [] });
});

test('two of five members end the quorum, even after their roles have expired', () => {
  const { read } = watchCluster(['m1', 'm2', 'm3', 'm4', 'm5']);
  const { incidents } = read({ cluster: 'silent', m2: 'refuses', m3: 'refuses' }, { hasOldList: false });
  expect(incidents).toEqual([[expect.stringContaining('no quorum'), 'Start the Incus daemon on m2 and m3', true]]);
});

test.each<[string, Failures]>([
  ['one voter is down', { m2: 'refuses' }],
  ['most of the missing members are not voters', { m3: 'refuses', m4: 'refuses', m5: 'refuses' }],
  ['only the local socket refuses', { m1: 'local', m2: 'local', m3: 'local', m4: 'local', m5: 'local' }],
])('a failed list of members is not a lost quorum if %s', (_, failed) => {
  const { incidents, state } = watchCluster(['m1', 'm2', 'm3', 'm4', 'm5']).read({ cluster: 'silent', ...failed });
  expect(state).toBe('unknown');
  expect(incidents.join()).not.toContain('quorum');
});

test.each(['refuses', 'local'] as const)('the advice for a single server (%s) is about its daemon', (kind) => {
  expect(watchCluster(['home']).read({ cluster: kind, home: kind }).incidents).toEqual([
    ['Incus on home does not answer', 'Check the Incus daemon on home, where connections are refused', true],
  ]);
});
