import { describe, expect, test } from 'vitest';
import { isSeenWorking } from '../../../src/verdict/incidents/states/seen-working.ts';
import { cluster, forward } from '../../checks/probes/cluster.ts';
import { observe } from '../../verdict/events/observing.ts';
import { guest, network } from '../../verdict/guests.ts';

interface Situation {
  readonly answers?: boolean;
  readonly config?: object;
  readonly bridge?: object | null;
  readonly member?: string;
  readonly status?: string;
  readonly isSiteDown?: boolean;
  readonly isDaemonDown?: boolean;
  readonly instances?: readonly object[];
  readonly facts?: object;
}

/** rackwatch runs on the member a, and asks the dnsmasq of the bridge n. */
function observed({ answers = false, bridge = {}, config, member = 'a', status = 'online', ...more }: Situation) {
  const networks = bridge ? [{ ...network({ forwards: [forward('80')] }, config), ...bridge }] : [];
  const failure = more.isSiteDown ? ({ step: 'status', reason: 'returns 502' } as const) : undefined;
  const { lxd = [], probes } = cluster({
    ...(more.instances && { instances: more.instances }),
    facts: { server: 'incus', networks, ...more.facts },
    statuses: { a: status },
    results: [{ owner: '', name: 'shop.example.net', host: 'shop.example.net', failure }],
  }) as ReturnType<typeof cluster> & { lxd?: readonly { facts: object }[] };
  const gateway = { name: '_gateway.incus', address: '10.94.0.1' };
  const server = {
    project: '',
    name: 'n',
    member,
    role: 'resolver',
    group: 'resolvers',
    gateway,
    hasAnswered: answers,
  };
  const dns = [{ target: 'resolver n', facts: { server, isCorrectByDomain: new Map([[gateway.name, answers]]) } }];
  return { lxd: lxd.map((target) => ({ ...target, up: !more.isDaemonDown })), probes, dns };
}

/** Starts with a working DNS. Returns a function that lets minutes pass in a situation. */
function watch(healthy: Situation = {}) {
  const serving = observe();
  const pass = (situation: Situation, minutes = 3) => {
    for (let read = 1; read < 4 * minutes; read++) serving.read(observed(situation), 0.25);
    return serving.read(observed(situation), 0.25);
  };
  pass({ ...healthy, answers: true });
  return Object.assign(pass, { restart: serving.restart });
}

type Result = ReturnType<ReturnType<typeof watch>>;

const dnsFaults = ({ findings }: Result) => findings.filter(({ check }) => check.startsWith('Dns'));
const conditionOf = ({ verdict }: Result) => verdict.availability.find(({ kind }) => kind === 'dns')?.condition;

test.each([
  [{}, 'incus network set n dns.mode=managed'],
  [{ 'dns.mode': 'managed' }, 'incus network unset n dns.mode'],
  [{ 'dns.mode': 'dynamic' }, 'incus network set n dns.mode=managed && incus network set n dns.mode=dynamic'],
])('a dead dnsmasq is an outage of its network, and with %j the command is a real change', (config, command) => {
  const result = watch({ config })({ config });
  const text = 'the DNS server of the network n on a does not answer';
  expect(dnsFaults(result)).toMatchObject([{ check: 'DnsServiceDown', state: 'broken', text, command }]);
  expect(conditionOf(result)).toBe('down');
});

test('with hidden settings, the bridge is found by its name, and no command may overwrite them', () => {
  const bridge = { isConfigHidden: true, ipv4: { nat: false, routes: [] }, ipv6: { nat: false, routes: [] } };
  const [fault] = dnsFaults(watch({ bridge })({ bridge }));
  expect([fault?.state, fault?.command]).toEqual(['broken', undefined]);
  expect(fault?.action).toContain('Restart the dnsmasq of n: change a setting');
});

describe('no outage and no downtime, even if the list of networks is a minute late', () => {
  test.each<[string, Situation, string?]>([
    ['the network is deleted', { bridge: null }, 'no longer exists'],
    ['it has another subnet', { config: { 'ipv4.address': '10.95.0.1/24' } }, 'have changed'],
    ['it has no addresses', { config: { 'ipv4.address': 'none', 'ipv6.address': 'none' } }, 'have changed'],
    ['it has another domain', { config: { 'dns.domain': 'home.arpa' } }, 'have changed'],
    ['its DNS is switched off', { config: { 'dns.mode': 'none' } }, 'have changed'],
    ['it is not started', { bridge: { up: false } }],
    [
      'it is not started on this member',
      { facts: { failedNetworks: [{ project: 'default', name: 'n', member: 'a' }] } },
    ],
    ['the member is evacuated', { status: 'evacuated' }],
    ['a member is evacuated, and rackwatch is not told its own', { status: 'evacuated', member: '' }],
  ])('%s', async (_, situation, reason) => {
    const pass = watch();
    expect(dnsFaults(pass({}, 1))).toMatchObject([{ isUnconfirmed: true }]);
    await pass.restart();
    const result = pass(situation);
    expect([dnsFaults(result), conditionOf(result)]).toEqual([[], 'stopped']);
    const items = result.verdict.notVerified.filter(({ source }) => source === 'dns');
    expect(items.map((item) => item.reason)).toEqual(reason ? [expect.stringContaining(reason)] : []);
  });
});

test('the evacuation of another member excuses nothing', () => {
  expect(dnsFaults(watch({ member: 'b' })({ member: 'b', status: 'evacuated' }))).toMatchObject([{ state: 'broken' }]);
});

test('a silent daemon neither begins the fault nor ends it', () => {
  expect(dnsFaults(watch()({ isDaemonDown: true }))).toEqual([]);
  const pass = watch();
  pass({});
  expect(dnsFaults(pass({ isDaemonDown: true }, 10))).toHaveLength(1);
});

test('deleting the network ends the fault, but is not a repair', () => {
  const pass = watch();
  const [fault] = dnsFaults(pass({}));
  const isRepaired = ({ input, verdict }: Result) => fault && isSeenWorking(fault, input, verdict);
  const deleted = pass({ bridge: null });
  expect([dnsFaults(deleted), isRepaired(deleted)]).toEqual([[], false]);
  expect(isRepaired(pass({ answers: true }))).toBe(true);
});

test('a site that fails with it, and instances that get no lease, are part of its incident', () => {
  const state = { processes: 1, network: { eth0: { hwaddr: 'db', addresses: [] } } };
  const instances = [guest('web', '10.94.0.2'), guest('db', 'none', {}, { state })];
  const { verdict } = watch()({ instances, isSiteDown: true }, 8);
  expect(verdict.incidents.map(({ findings }) => findings.map(({ check }) => check).sort())).toEqual([
    ['DnsServiceDown', 'InstanceAddressLost', 'ProbeFailing'],
  ]);
});

test('a reboot of the member needs no spare DNS server', () => {
  const { input } = watch()({ answers: true });
  expect(JSON.stringify(input.services.all.map(({ subject }) => subject?.title))).not.toContain('DNS');
});
