import { beforeEach, describe, expect, test } from 'vitest';
import { FakeCluster, failed, ok } from './fake-cluster.ts';
import { EVACUATE, type Hook, hooks, on, REBOOT, RESTORE, reboot } from './fake-host.ts';
import { createInstance } from './fake-maintenance.ts';

let cluster: FakeCluster;
beforeEach(() => {
  cluster = new FakeCluster();
});

/** The run changes nothing and names the reason, or else succeeds. */
async function expectRefusal(reason: string | undefined, args: string, hook?: Hook): Promise<void> {
  const { output, status } = await reboot(cluster, args, hook);
  expect(output).toContain(reason ?? 'rebooted and back: a');
  expect([status, cluster.changes.length > 0, cluster.left], output).toEqual([reason ? 1 : 0, !reason, []]);
}

const silent = {
  answer: 'unknown',
  reasons: [{ text: 'rackwatch does not answer' }],
  identity: { isSimulated: false, osds: [] },
};

describe('the host that ssh reaches', () => {
  test.each([
    ['srv1\n2: eth0 inet6 2001:db8::a/64', undefined],
    ['Welcome!\r\nA.example.org\r\n', undefined],
    ['b\n2: eth0 inet6 2001:db8::b/64', 'ssh a reaches the member b, and not a at 2001:db8::a'],
    ['a\n2: eth0 inet6 2001:db8::b/64', 'reaches the member b'],
    ['ab\n2: eth0 inet6 2001:db8::ab/64', 'reaches another host named "ab"'],
    ['router\n2: eth0 inet6 2001:db8::1 peer 2001:db8::a/128', 'reaches another host named "router"'],
    ['a\n2: eth0 inet6 2001:db8:1::a/64', undefined],
    ['a\n2: eth0 inet6 2001:db8:2::a/64', 'reaches another host named "a"'],
    ['', 'has failed'],
  ])('%j: %s', (text, reason) => expectRefusal(reason, 'a', on(/uname -n/, ok(text))));

  test.each(['--dry-run', '--if-needed', '--boot-id id'])('is verified with %s', (option) => {
    cluster.member('a').needsReboot = false;
    return expectRefusal('another host named "c"', `a ${option}`, hooks(on(/uname -n/, ok('c')), on(/^id/, ok('1'))));
  });

  test('can have the address to which the name of the API resolves', () => {
    const list = () =>
      ok(cluster.members.map(({ name, status }) => ({ server_name: name, status, url: `https://api-${name}:8443` })));
    const answers = [on(/members\?/, list), on(/^getent.*api-a/, ok('192.0.2.1 STREAM api-a\n'))];
    return expectRefusal(undefined, 'a', hooks(...answers, on(/uname -n/, ok('srv1\n2: eth0 inet 192.0.2.1/24'))));
  });
});

describe('the restart', () => {
  const withoutUptime = on(/GET \S+members\/a\/state/, failed('Error: not implemented'));

  test.each([
    ['a new pid', { durationMs: 0 }, withoutUptime],
    ['a lower uptime', { durationMs: 0, keepsPid: true }, undefined],
    ['an absence', { keepsPid: true }, withoutUptime],
  ])('is proven by %s alone', (_, fields, hook) => {
    Object.assign(cluster, fields);
    return expectRefusal(undefined, 'a', hook);
  });

  test.each([
    ['a twin in another cluster', /^$/, []],
    ['the server of the client', /^lxc/, [withoutUptime]],
    ['a router', /target=a/, []],
  ])('of %s ends the round, and --resume reboots the member', async (_, lostCalls, more) => {
    let upAtMs = 0;
    const wrongHost = hooks(
      on(REBOOT, () => {
        upAtMs = cluster.nowMs + 30_000;
        return ok();
      }),
      on(/boot_id/, () => ok(`other-${upAtMs}`)),
      on(lostCalls, () => (cluster.nowMs < upAtMs ? failed('Error: connection refused') : undefined)),
      ...more,
    );
    const { output, status } = await reboot(cluster, 'a b', wrongHost);
    expect(output).toMatch(/the API of a shows no restart.*back: none.*a is evacuated, and was not rebooted/s);
    expect([status, (await reboot(cluster, '--resume')).status]).toEqual([1, 0]);
    expect([cluster.member('a').boots, cluster.violations]).toEqual([1, []]);
  });

  test('can be made with --reboot after ssh was refused', async () => {
    await reboot(cluster, 'a', on(REBOOT, failed('Access denied')));
    await expectRefusal(
      undefined,
      '--resume --reboot cycle',
      on(/^cycle/, () => cluster.reboot(cluster.member('a'))),
    );
  });
});

describe('an ephemeral instance', () => {
  const job = () => ({ ...createInstance('job', 'a'), ephemeral: true });

  test.each(['a', '--dry-run a'])('that rackwatch cannot see prevents %s', (args) => {
    cluster.instances.push(job());
    return expectRefusal('would delete the ephemeral instance db.eu/job', args);
  });

  test('is awaited', async () => {
    const count = cluster.instances.push(job());
    await expectRefusal(undefined, 'a', () => void (cluster.nowMs > 600_000 && cluster.instances.splice(count - 1)));
    expect(cluster.nowMs).toBeGreaterThan(600_000);
  });

  test('that starts after the restore does not delay the recovery', () => {
    const reasons = [{ text: 'the evacuation would delete it', when: 'then', thing: 'instance.db.eu.job' }];
    return expectRefusal(
      undefined,
      'a',
      on(RESTORE, () => void Object.assign(cluster.answer, { answer: 'no', reasons })),
    );
  });
});

describe('rackwatch in an instance of the member', () => {
  const REASON = 'the evacuation would stop db.eu/running-a, in which rackwatch answers';
  const hwaddr = '00:16:3e:00:00:0a';
  const network = {
    lo: { addresses: [{ address: '127.0.0.1' }] },
    eth0: { hwaddr, addresses: [{ address: '2001:db8::9' }] },
  };
  const pinned = { expanded_config: { 'cluster.evacuate': 'stop' } };
  const withProxy = { expanded_devices: { api: { type: 'proxy' } } };
  const place = (fields: object) => Object.assign(cluster.instance('running-a'), { state: { network } }, fields);

  test.each([
    ['--url http://ann:secret@[2001:DB8:0::9]:9947', REASON],
    ['--url http://monitor:9947', REASON],
    ['--url http://127.0.0.1:9947', undefined],
    ['--config rackwatch.yaml', undefined],
  ])('with %s: %s', (option, reason) => {
    place(pinned);
    return expectRefusal(reason, `a ${option}`, on(/^getent/, ok('2001:db8::9 STREAM monitor\n')));
  });

  test.each([
    [{}, ['db.eu/running-a'], REASON],
    [withProxy, [], REASON],
    [{ ...withProxy, expanded_config: { 'cluster.evacuate': 'migrate' } }, [], undefined],
  ])('is found by its MAC address, with %j and the stops %j', (fields, stops, reason) => {
    place(fields);
    Object.assign(cluster, { answer: { stops }, identity: { macAddresses: [hwaddr] } });
    return expectRefusal(reason, 'a');
  });

  test('must not be asked at the address of the member that it leaves', () => {
    place({ ...withProxy, expanded_config: { 'cluster.evacuate': 'migrate' } });
    cluster.identity = { macAddresses: [hwaddr] };
    return expectRefusal('take the address of --url from db.eu/running-a', 'a --url http://[2001:db8:1::a]:9947');
  });

  test('is awaited after each move', () => {
    place({});
    cluster.identity = { macAddresses: [hwaddr] };
    let upAtMs = 0;
    return expectRefusal(undefined, 'a', (call) => {
      if (EVACUATE.test(call) || RESTORE.test(call)) upAtMs = cluster.nowMs + 120_000;
      cluster.answer = cluster.nowMs < upAtMs ? silent : {};
      return undefined;
    });
  });
});

test.each([
  ['6.1.0-9-amd64', '6.1.0-10-amd64', 1],
  ['6.1.0-40-amd64', '6.12.48+deb13-amd64', 1],
  ['6.12.74+deb13-amd64', '6.12.74+deb13+1-amd64', 1],
  ['6.17.9-zabbly+', '6.17.10-zabbly+', 1],
  ['6.12.48+deb13-amd64', '6.12.9+bpo-amd64', 0],
  ['6.12.48+deb13-amd64', '6.12.48+deb13-rt-amd64', 0],
  ['6.6.31+rpt-rpi-2712', '6.6.31+rpt-rpi-v8', 0],
  ['6.8.0-45-generic', '0-rescue-9f3a', 0],
])('--if-needed with the kernel %s and the file of %s reboots %i times', async (running, other, boots) => {
  cluster.member('a').needsReboot = false;
  const listing = `${running}\nconfig-9.9.0\nvmlinuz\nvmlinuz-${other}\nvmlinuz-${running}\nvmlinuz.old\n`;
  const { status } = await reboot(cluster, '--if-needed a', on(/uname -r/, ok(listing)));
  expect([status, cluster.member('a').boots]).toEqual([0, boots]);
});

test('--if-needed warns if it finds no kernel', async () => {
  cluster.member('a').needsReboot = false;
  const unreadable = on(/uname -r/, { ...failed('ls: Permission denied', 2), stdout: '6.1.0-9-amd64\n' });
  expect((await reboot(cluster, '--if-needed a', unreadable)).output).toContain('cannot compare its kernel');
});

describe('the client', () => {
  const listClients = (calls: readonly string[]) =>
    ['lxc', 'incus'].filter((name) => calls.some((call) => call.startsWith(name)));

  test.each([
    ['--all', 'incus', 'incus'],
    ['--dry-run a', 'incus', 'incus'],
    ['--all', 'lxd', 'lxc'],
    ['--client lxc a', 'incus', 'lxc'],
  ])('of %s for the server %s is %s', async (args, server, client) => {
    cluster.identity = { server };
    const { calls, status } = await reboot(cluster, args);
    expect([status, listClients(calls)]).toEqual([0, [client]]);
  });

  test('is not guessed if rackwatch does not name the server', async () => {
    cluster.identity = { server: undefined };
    const { calls, status } = await reboot(cluster, '--all');
    expect([status, listClients(calls)]).toEqual([1, []]);
  });

  test('is not guessed while rackwatch is silent', async () => {
    cluster.answer = silent;
    const { calls, output } = await reboot(cluster, 'a');
    expect([listClients(calls), output]).toEqual([[], expect.stringContaining('without --client')]);
  });
});

test.each(['a', '--client lxc a'])('a refused login ends %s at once', async (args) => {
  cluster.answer = { ...silent, reasons: [{ text: 'rackwatch refuses the login', isLoginRefused: true }] };
  const { calls, ...result } = await reboot(cluster, args);
  expect(result).toMatchObject({ status: 1, writes: [] });
  expect(calls.filter((call) => call.startsWith('rackwatch'))).toHaveLength(1);
});
