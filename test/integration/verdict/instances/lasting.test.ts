import { describe, expect, test } from 'vitest';
import { selectSeries } from '../../../../src/verdict/alerts/series.ts';
import { INNER } from '../../../checks/probes/cluster.ts';
import { watch } from '../../../verdict/assessing.ts';
import { guest, network } from '../../../verdict/guests.ts';
import { type Day, day, faultsOf, IPV6, LINK_LOCAL } from '../../../verdict/instances/day.ts';
import { instance, lxd } from '../../../verdict/small-cluster.ts';

const ENDED = 'broken InstanceEndedByItself';
const DOWN = 'broken InstanceDown';
const OLD = { minutes: 61 };

const alertsOf = ({ findings, input }: ReturnType<Day['after']>) =>
  [...selectSeries(findings, input).values()].map(({ fault }) => fault.name);

describe('instances', () => {
  test.each([
    ['a job', {}, []],
    ['a job of incus-compose', { config: { 'boot.autostart': 'false' } }, []],
    ['one whose port has never answered', { port: 'closed' }, []],
    ['one that has run for an hour', OLD, [ENDED]],
    ['one that serves a port', { port: 'open' }, [ENDED, 'broken ProbePathCut']],
    ['one with a configured probe', { port: 'configured' }, [ENDED, 'broken ProbePathCut']],
    ['one with boot.autostart', { config: { 'boot.autostart': 'true' } }, [DOWN]],
    ['one with boot.autorestart', { config: { 'boot.autorestart': 'true', 'boot.autostart': 'false' } }, [DOWN]],
  ] as const)('the end of %s', async (_, options, expected) => {
    const web = day(options);
    web.after(4);
    web.end();
    expect(faultsOf(web.after(8))).toEqual(expected);
    await web.restartRackwatch();
    const later = web.after(120);
    expect(faultsOf(later)).toEqual(expected);
    expect(later.verdict.availability.some(({ condition }) => condition === 'down')).toBe(expected.length > 0);
  });

  test('the runs of a periodic job do not add up', () => {
    const web = day();
    for (let run = 0; run < 3; run++) {
      web.after(40);
      web.end();
      expect(faultsOf(web.after(1))).toEqual([]);
      web.start();
    }
  });

  test('the runs of a job that is stopped on request do not add up', () => {
    const web = day();
    for (let run = 0; run < 3; run++) {
      web.after(40);
      web.stop();
      web.after(1);
      web.start();
    }
    web.after(40);
    web.end();
    expect(faultsOf(web.after(8))).toEqual([]);
  });

  test.each([
    ['a restart', (web: Day) => web.vanish(), 2, [ENDED]],
    ['a reboot of its server', (web: Day) => web.stopWithHost(), 20, [ENDED]],
    ['a stop', (web: Day) => web.stop(), 0, [ENDED]],
    ['a stop for a backup', (web: Day) => web.stop(), 350, [ENDED]],
    ['a stop whose events were lost', (web: Day) => web.vanish(), 20, [ENDED]],
    ['a stop for a night', (web: Day) => web.stop(), 600, []],
  ])('a crash soon after %s', async (_, interrupt, minutes, expected) => {
    const web = day(OLD);
    interrupt(web);
    web.after(minutes);
    await web.restartRackwatch();
    web.start();
    web.after(2);
    web.end();
    expect(faultsOf(web.after(4))).toEqual(expected);
  });

  test.each([
    [0, []],
    [61, [DOWN]],
  ])('with boot.autostart=false, a reboot of the server after %i minutes', (minutes, expected) => {
    const web = day({ minutes, config: { 'boot.autostart': 'false' } });
    web.stopWithHost();
    expect(faultsOf(web.after(8))).toEqual(expected);
  });

  test('a user may stop one with boot.autorestart', () => {
    const web = day({ ...OLD, config: { 'boot.autorestart': 'true' } });
    web.stop();
    expect(faultsOf(web.after(8))).toEqual([]);
  });

  // LXD 5.0.2, Incus 6.0.4 and 7.0.2 import the uuid, the times and the power state of the original.
  test.each([
    [{}, ['info InstanceStartsAtBoot']],
    [{ 'boot.autostart': 'true' }, ['info InstanceStartsAtBoot']],
    [{ 'boot.autostart': 'false' }, []],
  ])('an imported backup with %j is at most a note, and hides no fault of its original', (config, expected) => {
    const web = day(OLD);
    const expanded_config = { 'volatile.uuid': 'web', 'volatile.last_state.power': 'RUNNING', ...config };
    web.others.push(guest('spare', undefined, {}, { expanded_config, last_used_at: '2026-01-01T00:00:00Z' }));
    expect(faultsOf(web.after(120))).toEqual(expected);
    web.addresses = [LINK_LOCAL];
    expect(web.after(12).verdict.sentence).toMatch(/^Broken: 2 addresses of running instances are missing/);
  });

  test.each([
    [{ autostart: true }, 'broken'],
    [{}, 'ok'],
  ])('one with %j that has not started with its server before the first read stays %s', (more, state) => {
    const observed = lxd({ instances: [instance('web', 'a', { state: 'stopped', ...more })] });
    expect(watch()(observed, 20).state).toBe(state);
  });

  test('a snapshot that is restored into a stopped instance is a note', () => {
    const web = day(OLD);
    web.stop();
    web.restoreSnapshot();
    expect(faultsOf(web.after(8))).toEqual(['info InstanceStartsAtBoot']);
  });
});

describe('a stopped instance with a configured probe', () => {
  const MISSED = [DOWN, 'broken ProbePathCut'];
  const conditionsOf = ({ verdict }: ReturnType<Day['after']>) =>
    verdict.availability.filter(({ kind }) => kind === 'probe').map(({ condition }) => condition);

  test('is down after the time of a short stop, until it starts', async () => {
    const web = day({ ...OLD, port: 'configured' });
    web.stop();
    expect(faultsOf(web.after(4))).toEqual([]);
    const result = web.after(4);
    expect([faultsOf(result), conditionsOf(result)]).toEqual([MISSED, ['down']]);
    expect(result.page('/')).toContain('It is stopped, but a configured probe needs it');
    await web.restartRackwatch();
    expect(faultsOf(web.after(7 * 24 * 60))).toEqual(MISSED);
    web.start();
    expect(faultsOf(web.after(4))).toEqual([]);
  });

  test('is not hidden by the keys of a tenant', () => {
    const web = day({ port: 'configured', config: { 'user.rackwatch.may_stop': 'true' } });
    web.stop();
    const result = web.after(12);
    expect([faultsOf(result), conditionsOf(result)]).toEqual([['broken ProbeFailing'], ['down']]);
  });

  test('differs from one with a derived probe', () => {
    const web = day({ ...OLD, port: 'open' });
    web.stop();
    const result = web.after(7 * 24 * 60);
    expect([faultsOf(result), conditionsOf(result)]).toEqual([[], ['stopped']]);
  });
});

describe('ports', () => {
  const FAILING = ['broken ProbeFailing'];

  test.each([
    [3, {}, []],
    [3, { 'boot.autostart': 'true' }, []],
    [120, {}, FAILING],
  ])('one that was closed, and answers for %i minutes, with %j', async (minutes, config, expected) => {
    const web = day({ ...OLD, config, port: 'closed' });
    web.isOpen = true;
    web.after(minutes);
    await web.restartRackwatch();
    web.isOpen = false;
    expect(faultsOf(web.after(8))).toEqual(expected);
  });

  test.each([
    [0, [ENDED, 'broken ProbePathCut']],
    [10, []],
  ])('a new one has been closed again for %i minutes when its instance ends', (minutes, expected) => {
    const web = day({ port: 'closed' });
    web.isOpen = true;
    web.after(4);
    web.isOpen = false;
    web.after(minutes);
    web.end();
    expect(faultsOf(web.after(8))).toEqual(expected);
  });

  test('with boot.autostart, a stop takes the ports with it, and the next start expects them again', () => {
    const web = day({ port: 'open', config: { 'boot.autostart': 'true' } });
    web.stop();
    expect(faultsOf(web.after(8))).toEqual([DOWN, 'broken ProbePathCut']);
    web.isOpen = false;
    web.start();
    expect(faultsOf(web.after(8))).toEqual(FAILING);
  });

  test.each([
    ['a backup', 20, {}, FAILING],
    ['almost six hours', 350, {}, FAILING],
    ['a night', 600, {}, []],
    ['a change of its network', 2, { device: { vlan: '7' } }, []],
    ['a replacement with the same name', 2, { config: { 'volatile.uuid': 'other' } }, []],
  ])('one that stays closed after a stop for %s', async (_, minutes, change, expected) => {
    const web = day({ ...OLD, port: 'open' });
    web.stop();
    expect(faultsOf(web.after(minutes))).toEqual([]);
    await web.restartRackwatch();
    Object.assign(web, { ...change, isOpen: false }).start();
    expect(web.after(1.5).verdict.state, 'while it boots').toBe('ok');
    const result = web.after(8);
    expect(faultsOf(result)).toEqual(expected);
    expect(result.page('/').includes('If this port is gone on purpose, remove its forward')).toBe(expected === FAILING);
  });

  test('an edit that breaks a running instance stays a fault after a restart', () => {
    const web = day({ ...OLD, port: 'open' });
    Object.assign(web, { device: { vlan: '7' }, isOpen: false }).after(4);
    web.start();
    expect(faultsOf(web.after(8))).toEqual(FAILING);
  });

  test('short sessions do not add up, and the page says why the port is no fault', () => {
    const web = day({ ...OLD, port: 'closed' });
    for (let session = 0; session < 3; session++) {
      web.isOpen = true;
      web.after(40);
      web.isOpen = false;
      expect(faultsOf(web.after(10))).toEqual([]);
    }
    expect(web.after(1).page('/probes')).toContain('not expected to answer: refuses connections');
  });

  test.each([
    ['nothing', () => undefined, FAILING],
    ['a restart', (web: Day) => web.vanish(), FAILING],
    ['a reboot of its server', (web: Day) => web.stopWithHost(), FAILING],
    ['a stop', (web: Day) => web.stop(), FAILING],
  ])('one that answers at first sight, and is closed after %s', (_, interrupt, expected) => {
    const web = day({ port: 'open' });
    interrupt(web);
    web.after(2);
    web.isOpen = false;
    web.start();
    expect(faultsOf(web.after(12))).toEqual(expected);
  });
});

describe('addresses', () => {
  const [LOST, CUT_OFF] = ['degraded InstanceAddressLost', 'broken InstanceAddressLost'];
  const fixed = { device: { 'ipv4.address': INNER } };

  test.each([
    ['has lasted, and loses IPv6', OLD, [INNER, LINK_LOCAL], [LOST]],
    ['has lasted, and loses IPv4', OLD, [IPV6, LINK_LOCAL], [CUT_OFF]],
    ['has lasted, and loses both', OLD, [LINK_LOCAL], [CUT_OFF, CUT_OFF]],
    ['has lasted, and switches IPv6 off', OLD, [INNER], []],
    ['is new, and loses IPv6', {}, [INNER, LINK_LOCAL], []],
    ['is new, and only uses IPv6', {}, [IPV6, LINK_LOCAL], ['info InstanceAddressLost']],
    ['is new, and loses both', {}, [LINK_LOCAL], [CUT_OFF]],
    ['is new, and loses its fixed address', fixed, [IPV6, LINK_LOCAL], [CUT_OFF]],
  ])('an instance that %s', async (_, options, addresses, expected) => {
    const web = day(options);
    web.addresses = addresses;
    web.after(1);
    await web.restartRackwatch();
    const result = web.after(120);
    expect(faultsOf(result)).toEqual(expected);
    expect(alertsOf(result)).toHaveLength(expected.filter((fault) => !fault.startsWith('info')).length);
  });

  test('a fixed address that has never arrived is missed', () => {
    const web = day({ device: { network: 'lan' } });
    Object.assign(web, { device: { network: 'lan', 'ipv6.address': IPV6 }, addresses: [INNER, LINK_LOCAL] });
    expect(faultsOf(web.after(12))).toEqual([LOST]);
  });

  test.each([
    ['a backup', 20, {}, [LOST]],
    ['a night', 600, {}, []],
    ['a change of its device', 2, { device: { nictype: 'macvlan' } }, []],
  ])('one that is missing after a stop for %s', (_, minutes, change, expected) => {
    const web = day({ ...OLD, device: { nictype: 'bridged' } });
    web.stop();
    web.after(minutes);
    Object.assign(web, { ...change, addresses: [INNER, LINK_LOCAL] }).start();
    expect(faultsOf(web.after(12))).toEqual(expected);
  });

  // Incus 7.0.2 lists an empty configuration for a read-only certificate.
  test.each([
    ['has IPv4', ['10.94.0.1'], [CUT_OFF]],
    ['no longer has IPv4', ['fd00::1'], []],
  ])('IPv4 is lost on a bridge that hides its settings, and %s', (_, addresses, expected) => {
    const web = day(OLD);
    const networks = [network({ network: { name: 'n', type: 'bridge', config: {} } })];
    web.facts = { networks, bridges: [{ member: 'a', name: 'n', missingPorts: [], addresses }] };
    web.addresses = [IPV6, LINK_LOCAL];
    expect(faultsOf(web.after(12))).toEqual(expected);
  });

  test('a new network starts new expectations', () => {
    const web = day(OLD);
    const device = { network: undefined, nictype: 'bridged', parent: 'lan0' };
    Object.assign(web, { device, addresses: ['203.0.113.50', LINK_LOCAL] });
    expect(faultsOf(web.after(12))).toEqual([]);
    web.after(120);
    web.addresses = [LINK_LOCAL];
    expect(faultsOf(web.after(12))).toEqual([CUT_OFF]);
  });

  test('an address that an old instance has for some minutes has not lasted', () => {
    const web = day(OLD);
    web.addresses = [INNER];
    web.stop();
    web.after(600);
    web.start();
    web.after(120);
    web.addresses = [INNER, IPV6, LINK_LOCAL];
    web.after(5);
    web.addresses = [INNER, LINK_LOCAL];
    expect(faultsOf(web.after(120))).toEqual([]);
  });

  test('a probe that fails makes one missing family an outage', () => {
    const web = day({ ...OLD, port: 'open' });
    web.addresses = ['2001:db8::2', LINK_LOCAL];
    expect(web.after(12).verdict.incidents).toMatchObject([
      { state: 'broken', cause: { check: 'InstanceAddressLost' } },
    ]);
  });

  test('the first seconds after a restart do not make it one', () => {
    const web = day(OLD);
    web.addresses = [INNER, LINK_LOCAL];
    web.after(12);
    web.start();
    web.addresses = [LINK_LOCAL];
    expect(web.after(1).verdict.state).toBe('degraded');
  });

  test('two instances that lack different families do not blame their network', () => {
    const web = day(OLD);
    web.others.push(guest('db', '10.94.0.3', { 'ipv6.address': 'fd00::3' }));
    web.addresses = [IPV6, LINK_LOCAL];
    expect(web.after(12).findings.map(({ subject }) => subject.kind)).toEqual(['nic', 'nic']);
    web.addresses = [INNER, LINK_LOCAL];
    expect(web.after(30).verdict.headline).toMatch(/^instances get no IPv6 address from the network default.n on a/);
  });
});

describe('a start or restart', () => {
  function begin(web: Day, description: string) {
    const operation = { member: 'a', description, startedAt: web.now() / 1000 };
    web.facts = { operations: [operation], starts: [{ ...operation, instance: 'p/web' }] };
  }

  test.each(['Starting instance', 'Restarting instance'])('"%s" has five minutes', (description) => {
    const web = day({ ...OLD, port: 'open' });
    begin(web, description);
    web.vanish();
    expect(web.after(4).verdict.state).toBe('ok');
    const result = web.after(4);
    expect(faultsOf(result)).toEqual([DOWN, 'broken ProbePathCut', 'degraded OperationHangs']);
    expect(result.verdict.headline).toContain(`the operation "${description}" of p/web on a has run for 8 minutes`);
    web.after(30);
    web.start();
    Object.assign(web, { facts: {}, isOpen: false });
    expect(faultsOf(web.after(12))).toEqual(['broken ProbeFailing']);
  });

  test.each([
    ['open', [DOWN, 'broken ProbePathCut', 'degraded OperationHangs']],
    ['closed', [DOWN, 'degraded OperationHangs']],
  ] as const)('one that hangs after a stop, with a port that was %s', (port, expected) => {
    const web = day({ ...OLD, port });
    web.stop();
    web.after(20);
    begin(web, 'Starting instance');
    const result = web.after(8);
    expect(faultsOf(result)).toEqual(expected);
    expect(result.verdict.incidents).toMatchObject([{ stableWhat: 'the operation "Starting instance" hangs' }]);
  });

  test('one that cannot stop the instance is a fault too, unless it is done with this instance', () => {
    const web = day(OLD);
    begin(web, 'Restarting instance');
    expect(faultsOf(web.after(8))).toEqual(['degraded OperationHangs']);
    web.start();
    expect(faultsOf(web.after(8))).toEqual([]);
  });

  test('one that has only ended the service explains its probe, and is on the page of the instance', () => {
    const web = day({ ...OLD, port: 'open' });
    begin(web, 'Restarting instance');
    web.isOpen = false;
    const { page, verdict } = web.after(8);
    expect(verdict.incidents).toMatchObject([{ state: 'broken', cause: { check: 'OperationHangs' } }]);
    expect(page('/instances/p/web')).toContain('has run for 8 minutes');
  });

  test('a backup keeps its six hours', () => {
    const web = day(OLD);
    web.facts = { operations: [{ member: 'a', description: 'Backing up instance', startedAt: web.now() / 1000 }] };
    expect([faultsOf(web.after(350)), faultsOf(web.after(20))]).toEqual([[], ['degraded OperationHangs']]);
  });
});
