import { expect, test } from 'vitest';
import { textOf } from '../../ui/render.ts';
import { listMessages } from '../../verdict/alerts/messages.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';
import { observe, START_MS } from '../../verdict/events/observing.ts';
import { guest } from '../../verdict/guests.ts';
import { cluster, forward, INNER, PUBLIC, type Setup, web } from './cluster.ts';

const WELL = 'All is well.';
const NAME = `${PUBLIC}:80`;
const timeout = { failure: { step: 'connect', reason: 'times out', isTimeout: true } } as const;
const site = { name: 'site.example', owner: '' };
const down = { ...guest('web'), autostart: true };

/** Starts with the healthy cluster. */
function begin(first: Setup = {}) {
  const observer = observe();
  observer.read(cluster(first));
  const read = (setup: Setup = {}) => observer.read(cluster({ results: [timeout], ...setup }));
  const hold = (setup?: Setup) => read(setup) && read(setup);
  return { ...observer, readCluster: observer.read, read, hold };
}

test('the second failed round is an outage of its own', () => {
  const { read } = begin();
  expect(read().verdict).toMatchObject({ state: 'ok', sentence: `Waiting for p/web at ${NAME} to answer.` });
  expect(read().verdict.sentence).toBe(`Broken: p/web at ${NAME} on a in the network n times out.`);
  expect(listMessages(read())).toMatchObject([
    {
      alert: 'ProbeFailing',
      summary: `p/web at ${NAME} on a in the network n times out`,
    },
  ]);
  expect(read({ results: [{}] }).verdict.verified.map(({ text }) => text)).toContain('1 of 1 probe passes');
});

test('an instance whose service fails its probe has no tick, is down, and is named in the message', () => {
  const result = begin().hold();
  expect(/class="state mark (\w+)/.exec(result.page('/instances/p/web').split('class="heading"')[1] ?? '')?.[1]).toBe(
    'broken',
  );
  expect(result.verdict.availability).toContainEqual(expect.objectContaining({ name: 'p/web', condition: 'down' }));
  expect(result.verdict.verified.map(({ text }) => text)).toContain(
    '1 of 1 instance runs, 1 of them affected by a fault',
  );
  expect(listMessages(result)).toMatchObject([
    { labels: { thing: `probe.${NAME}` }, summary: expect.stringContaining(`p/web at ${NAME}`) },
  ]);
  expect(result.findings.map(({ name }) => name)).toEqual([NAME]);
});

test.each([
  [{}, 'a', '2 services on a in the network n fail their probes'],
  [{}, 'b', '2 services in the network n fail their probes'],
  [{ onlyLargeFail: true }, 'b', '2 services in the network n answer small requests, but no large ones'],
])('failing probes name what they have in common: %j on %s', (result, member, text) => {
  const { verdict } = begin().hold({
    instances: [web, { ...guest('db', '10.94.0.3'), member }],
    results: [
      { ...timeout, ...result },
      { ...timeout, ...result, ...site, address: '10.94.0.3' },
    ],
  });
  expect(verdict.headline).toContain(text);
});

test('the services of one instance name it, and do not wait for a boot that is over', () => {
  const instances = [{ ...web, lastUsedAt: START_MS / 1000 + 90 }];
  const results = [{}, site].map((result) => ({ ...result, ...timeout, passedAtMs: START_MS + 100_000 }));
  expect(begin().hold({ instances, results }).verdict.headline).toContain('2 services in p/web on a ');
});

test('a fault on the path is one incident, whose notification names the service', () => {
  const { hold, read } = begin();
  const result = hold({ instances: [down] });
  expect(result.verdict.incidents.map(({ title }) => title)).toEqual([`p/web is down, and clients cannot use ${NAME}`]);
  expect(result.findings.map(({ check }) => check)).toEqual(['InstanceDown', 'ProbePathCut']);
  expect(listMessages(result)).toContainEqual(
    expect.objectContaining({
      alert: 'InstanceDown',
      description: expect.stringContaining(`Affected: clients of p/web at ${NAME}`),
    }),
  );
  expect(textOf(result.page('/probes'))).toMatch(/times out, because\s+p\/web is down/);
  // The instance boots, but its service does not start.
  const instances = [{ ...web, lastUsedAt: result.input.nowMs / 1000 + 50 }];
  expect([1, 2, 3].map(() => read({ instances }).verdict.state)).toEqual(['ok', 'ok', 'broken']);
});

test('a failed probe confirms that a forward has an old address', () => {
  const { verdict } = begin().hold({ instances: [guest('web', '10.94.0.77')] });
  expect(verdict.incidents).toMatchObject([{ cause: { check: 'ForwardTargetMissing' }, effects: [{ name: NAME }] }]);
});

test('a probe keeps its critical alert if a warning about a running instance explains it', () => {
  const { verdict } = begin().hold({ instances: [{ ...web, processes: { count: 50, limit: 50 } }] });
  expect(verdict.incidents).toMatchObject([
    { state: 'broken', cause: { check: 'InstanceProcessesExhausted' }, effects: [{ check: 'ProbeFailing' }] },
  ]);
});

test('a configured probe keeps its instance while that has no address', () => {
  const result = { ...site, address: INNER };
  const { verdict } = begin({ results: [result] }).hold({
    instances: [{ ...web, nics: web.nics.map((nic) => ({ ...nic, addresses: [] })) }],
    results: [{ ...result, ...timeout }],
  });
  expect(verdict.incidents.map(({ cause }) => cause.check)).toEqual(['InstanceAddressLost']);
});

test('a fault beside the path explains nothing', () => {
  const { verdict } = begin().hold({ instances: [web, { ...guest('db'), autostart: true }] });
  expect(verdict.incidents.map(({ cause }) => cause.check)).toEqual(['ProbeFailing', 'InstanceDown']);
});

test.each([{}, site, { ...site, address: INNER }])(
  'an instance that a user has stopped is no fault for %j',
  (result) => {
    const { findings, page } = begin({ results: [result] }).hold({
      instances: [{ ...guest('web'), isStopRequested: true }],
      results: [{ ...result, ...timeout }],
    });
    expect(findings).toEqual([]);
    expect(page('/probes')).toContain('class="state off">stopped');
  },
);

test('a stopped instance is no outage while its member is silent, or before it is read', () => {
  const instances = [{ ...guest('web'), state: 'error', configUnknown: true, lastKnownState: 'stopped' }];
  expect(begin().hold({ instances }).findings).toEqual([]);
  const { probes, ...others } = cluster({ results: [{ ...site, ...timeout }] });
  expect(start().update([...viewsOf(others, true), ...viewsOf({ probes })], START_MS).verdict.state).toBe('unknown');
});

test('an instance that stops for a maintenance is maintenance, but a failed takeover is an outage', () => {
  const anycast = { 'ipv4.routes.external': `${PUBLIC}/32` };
  const stopped = { ...guest('web', undefined, anycast), lastPowerRunning: true, evacuate: 'stop' };
  const setup = { forwards: [], results: [{ ...site, ...timeout }], statuses: { a: 'evacuated' } };
  expect(begin().hold({ ...setup, instances: [stopped] }).verdict).toMatchObject({
    state: 'degraded',
    isMaintenance: true,
  });
  const { verdict } = begin().hold({
    ...setup,
    instances: [stopped, { ...guest('web2', INNER, anycast), member: 'b' }],
  });
  expect(verdict.incidents[0]?.cause).toMatchObject({ check: 'ProbeFailing', state: 'broken' });
});

test('the old loss of one of two instances does not hide a new outage', () => {
  const anycast = { 'ipv4.routes.external': `${PUBLIC}/32` };
  const setup = {
    forwards: [],
    instances: [{ ...guest('web', undefined, anycast), autostart: true }, guest('web2', INNER, anycast)],
  };
  const { hold } = begin({ ...setup, results: [site] });
  const passedAtMs = hold({ ...setup, results: [site] }).input.nowMs;
  const { findings } = hold({ ...setup, results: [{ ...site, ...timeout, passedAtMs }] });
  expect(findings.map(({ check }) => check)).toContain('ProbeFailing');
});

test('a port must answer once it has for an hour, also after a restart, until its forward is deleted', async () => {
  const silent = { results: [{ ...timeout, hasAnswered: false }] };
  const { hold, read, readCluster, restart } = begin(silent);
  const { page, verdict } = hold(silent);
  expect(verdict).toMatchObject({
    state: 'ok',
    notVerified: expect.arrayContaining([expect.objectContaining({ source: 'probes' })]),
  });
  expect(page('/probes')).toContain('not reachable from here: times out');
  for (let minute = 0; minute <= 62; minute += 2) readCluster(cluster(), 2);
  await restart();
  expect(hold(silent).verdict.state).toBe('broken');
  expect(read({ ...silent, forwards: [] }).findings).toEqual([]);
  expect(hold({ ...silent, forwards: [forward('80')] }).findings).toEqual([]);
});

test.each([
  [3, {}, WELL],
  [4, {}, `Degraded: p/web at ${NAME} keeps losing requests.`],
  [4, { lastUsedAt: START_MS / 1000 - 60 }, WELL],
])('%i losses with %j', (count, change, sentence) => {
  const results = [{ lossesAtMs: Array<number>(count).fill(START_MS) }];
  expect(begin().hold({ instances: [{ ...web, ...change }], results }).verdict.sentence).toBe(sentence);
});

const noResolver = { ...site, failure: { step: 'resolve', reason: 'r', isLocal: true } } as const;

test.each([
  ['no link', [{ failure: { ...timeout.failure, isLocal: true } }], true, 'unknown'],
  ['no resolver', [noResolver, {}], true, 'unknown'],
  ['a resolver for other names', [noResolver, { seconds: { resolve: 0.1 } }], true, 'broken'],
  ['no answer from anything', [timeout], false, 'broken'],
  ['an answer from another service', [{ ...timeout, passedAtMs: START_MS }, site], false, 'broken'],
  ['no list of instances for an old failure', [{ ...timeout, passedAtMs: 1 }, site], false, 'unknown'],
])('the host of rackwatch has %s', (_, results, reachesLxd, state) => {
  const { readCluster } = begin();
  const observed = {
    ...cluster({ results }),
    ...(!reachesLxd && { lxd: [{ target: 'cluster', up: false, facts: {} }] }),
  };
  readCluster(observed);
  expect(readCluster(observed).verdict.state).toBe(state);
});

test.each([
  [site, 20, []],
  [site, 5, ['ServedCertificateExpiring degraded']],
  [{ ...site, failure: { step: 'certificate', reason: 'r' } } as const, -1, ['ServedCertificateInvalid broken']],
  [{}, 5, ['ServedCertificateExpiring degraded']],
  [{}, -1, ['ServedCertificateExpiring degraded']],
])('the certificate of %j with %i of 90 days left', (result, days, incidents) => {
  const expiresAt = START_MS / 1000 + days * 86_400;
  const certificate = { subject: 'site', fingerprint: 'ab', expiresAt, validFrom: expiresAt - 90 * 86_400 };
  const { verdict } = begin().hold({ results: [{ ...result, certificate }] });
  expect(verdict.incidents.map(({ cause, state }) => `${cause.check} ${state}`)).toEqual(incidents);
});
