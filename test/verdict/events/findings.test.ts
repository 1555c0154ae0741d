import { describe, expect, test } from 'vitest';
import { decodeLog } from '../../../src/protocols/ceph-monitor/answers/log.ts';
import { fixture } from '../../sources/ceph/cluster-with-key.ts';
import { textOf } from '../../ui/render.ts';
import { listMessages } from '../alerts/messages.ts';
import { ceph, instance, lxd } from '../small-cluster.ts';
import { failure, observe, START_MS } from './observing.ts';

describe('a failed start', () => {
  const stopped = { state: 'stopped', lastPowerRunning: false, lastUsedAt: START_MS / 1000 - 8 };
  const web = (more: object = {}, ...failedOperations: object[]) =>
    lxd({ instances: [instance('web', 'a', { ...stopped, ...more })], failedOperations });
  const failedStart = failure('Starting instance', 'Missing source path');
  const down = [{ check: 'InstanceDown', state: 'broken', details: ['Missing source path'] }];

  test('is an outage with its reason, which outlasts a restart and its event', async () => {
    const { read, restart } = observe();
    expect(read(web()).findings).toEqual([]);
    expect(read(web({}, failedStart))).toMatchObject({ findings: down, unexplainedErrors: 0 });
    await restart();
    expect(read(web(), 40 * 24 * 60)).toMatchObject({ findings: down, events: [] });
  });

  test('is not ended by a list from before it, by a list that lacks a project, or by a new name', () => {
    const { read } = observe();
    read(web({ state: 'running' }, failedStart));
    read(lxd({ isRestricted: true }));
    expect(read(web()).findings).toMatchObject(down);
    expect(read(web({ name: 'renamed' })).findings).toMatchObject(down);
  });

  test.each([
    ['runs', web({ state: 'running' })],
    ['was started and stopped unseen', web({ lastUsedAt: START_MS / 1000 + 70 })],
    ['is deleted', lxd()],
    ['is replaced', web({ uuid: 'other' })],
  ])('ends for good when the instance %s', (_, cluster) => {
    const { read } = observe();
    read(web({}, failedStart));
    expect(read(cluster).findings).toEqual([]);
    expect(read(web({}, failedStart)).findings).toEqual([]);
  });

  test('of a new instance is only an event, unless it has boot.autostart', async () => {
    const { read, restart } = observe();
    expect(read(web({}, { ...failedStart, isNew: true }))).toMatchObject({ findings: [], unexplainedErrors: 1 });
    await restart();
    expect(read(web({}, { ...failedStart, at: START_MS + 1 })).findings).toEqual([]);
    expect(read(web({ autostart: true, neverStarted: true })).findings).toMatchObject(down);
  });

  test('is not a restart that fails to stop the instance', () => {
    expect(observe().read(web({}, failure('Restarting instance', 'Failed shutting down instance'))).findings).toEqual(
      [],
    );
  });
});

describe.each(['16.2.15', '20.2.4'])('an evicted client of CephFS %s', (release) => {
  const answers = JSON.parse(fixture(`protocols/ceph-monitor/fixtures/answers-${release}.json`));
  const evictions = decodeLog(answers['log last']).evictions.map((one) => ({ ...one, atMs: START_MS, member: 'a' }));
  const blocklist = [/127[\d.]+:0\/\d+/.exec(JSON.stringify(answers['log last']))?.[0], '127.0.0.1:6817/1026897860'];
  const cluster = (facts: object, members = lxd()) => ({ ...members, ...ceph([], [], { blocklist, ...facts }) });

  test('is a fault for as long as it is on the blocklist, also after the log has dropped it', async () => {
    const { read, restart } = observe();
    const fault = {
      text: 'Ceph has evicted a CephFS client on a',
      details: [expect.stringMatching(/^evicting unresponsive client abydos/)],
    };
    expect(read(cluster({})).findings).toEqual([]);
    expect(read(cluster({ evictions })).findings).toMatchObject([fault]);
    await restart();
    expect(read(cluster({}), 10).findings).toMatchObject([fault]);
    expect(read(cluster({ evictions, blocklist: blocklist.slice(1) })).findings).toEqual([]);
  });

  test('is explained by its absent server, and ends when that has started again', () => {
    const { read } = observe();
    const { incidents } = read(cluster({ evictions }, lxd({}, { a: 'offline' }))).verdict;
    expect(incidents.map(({ key }) => key)).toEqual(['MemberOffline server.a']);
    expect(incidents[0]?.effects.map(({ check }) => check)).toContain('CephClientEvicted');
    expect(read(cluster({ evictions }, lxd({ boot: { member: 'a', at: START_MS / 1000 + 90 } }))).findings).toEqual([]);
  });

  test('outside the cluster has its address, not the name that it states', () => {
    const { findings } = observe().read(cluster({ evictions: [{ ...evictions[0], member: 'laptop' }] }));
    expect(findings).toMatchObject([{ thing: 'ceph.client.127.0.0.1', name: '127.0.0.1' }]);
  });
});

describe('the log of a BMC', () => {
  const bmc = (fault: string, powerOn: boolean) => {
    const log = [{ id: '1', atMs: START_MS, level: 'error', text: 'foreign (words): here', fault }];
    return { bmc: [{ target: 'a', facts: { member: 'a', reachable: true, powerOn, log } }] };
  };

  test('tells why a server is off, on the page and in the notification, without its own words in a label', () => {
    const result = observe().read({
      ...lxd({ instances: [instance('web', 'a')] }, { a: 'offline' }),
      ...bmc('overheating', false),
    });
    const hint = 'The BMC of a has logged overheating';
    expect(result.verdict.incidents).toHaveLength(1);
    expect(textOf(result.page('/'))).toContain(hint);
    const message = listMessages(result).find(({ alert }) => alert === 'MemberOffline');
    expect(message).toMatchObject({
      labels: { member: 'a' },
      summary: 'a is powered off',
      description: expect.stringMatching(`^${hint}.* Affected: p/web.$`),
    });
    expect(JSON.stringify(message)).not.toMatch(/foreign|words/);
  });

  test.each([
    [60, 'ok'],
    [-60, 'degraded'],
  ])('has a loss of power %i seconds before the end of a maintenance: %s', (seconds, state) => {
    const histories = [{ member: 'a', evacuatedAt: START_MS / 1000 - 600, restoredAt: START_MS / 1000 + seconds }];
    expect(observe().read({ ...lxd({ histories }), ...bmc('power_loss', true) }).verdict.state).toBe(state);
  });
});
