import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { FakeCluster, failed, ok } from './fake-cluster.ts';
import { EVACUATE, type Hook, on, REBOOT, RESTORE, reboot } from './fake-host.ts';

let cluster: FakeCluster;
beforeEach(() => {
  cluster = new FakeCluster();
});
afterEach(() => expect(cluster.violations).toEqual([]));

const set = (fields: Partial<FakeCluster>) => () => void Object.assign(cluster, fields);
const no = { answer: { answer: 'no', reasons: [{ text: 'mon.c is down', remedy: 'bring it back' }] } };
const stepsOf = (name: string) => [`evacuate ${name}`, `reboot ${name}`, `restore ${name}`];
const roundOf = (...names: string[]) => ['set noout', ...names.flatMap(stepsOf), 'unset noout'];

describe.each([false, true])('with errors from /wait: %s', (waitsWithErrors) => {
  beforeEach(set({ waitsWithErrors }));

  test('--all reboots the members in turn', async () => {
    const { calls, output, status } = await reboot(cluster, '--all --config x --url http://ann:secret@rackwatch');
    expect([status, cluster.changes, cluster.left]).toEqual([0, roundOf('a', 'b'), []]);
    expect(calls).toContain(
      'rackwatch preflight b --json --wait 0s --expect server.b --url http://ann:secret@rackwatch',
    );
    expect(output).toMatch(/rebooted and back: a b\nleft behind: nothing$/);
    expect(output).not.toContain('secret');
  });

  test('repeats an early restore, and only starts what that has stopped', async () => {
    cluster.refusesEarlyRestore = true;
    expect(await reboot(cluster, '--no-ceph a')).toMatchObject({ status: 0 });
    expect(cluster.changes).toEqual([...stepsOf('a'), 'restore a', 'start running-a']);
  });

  test('a failed evacuation ends the run with the words of the server', async () => {
    cluster.immovable = 'running-a';
    const { output } = await reboot(cluster, '--no-ceph a b');
    expect(output).toMatch(/has failed: .*No space left on device.*left behind: a may be partly evacuated/s);
  });
});

test.each([
  [undefined, 0],
  ['running-a', 1],
])('judges a forgotten operation that fails for %s by its effect', async (name, status) => {
  cluster.immovable = name;
  expect(
    await reboot(
      cluster,
      'a',
      on(/\/wait/, () => void cluster.pass(60_000)),
    ),
  ).toMatchObject({ status });
});

test.each<[string, Hook, string]>([
  ['mon.c is down (bring it back)', on(/./, set(no)), 'nothing'],
  [
    'a: note: a fan has failed',
    on(/./, set({ answer: { ...no.answer, notes: [{ text: 'a fan has failed' }] } })),
    'nothing',
  ],
  ['Host key verification failed', on(/boot_id/, failed('Host key verification failed.', 255)), 'nothing'],
  ['RADOS timed out', on(/osd dump/, failed('RADOS timed out')), 'nothing'],
  ['still running at the end of --wait', on(EVACUATE, set({ durationMs: 1e9 })), 'a may be partly evacuated'],
  ['after its evacuation: mon.c is down', on(EVACUATE, set(no)), 'a is evacuated, and was not rebooted'],
  ['within 30m: it has not restarted', on(REBOOT, ok()), 'a is evacuated, and may be down'],
  ['within 30m: ssh: connect to host a', on(REBOOT, set({ durationMs: 1e9 })), 'a is evacuated, and may be down'],
  ['has not recovered', on(RESTORE, set(no)), 'a was rebooted and is restored, but'],
])('stops with "%s"', async (reason, hook, leftBehind) => {
  const { output, status } = await reboot(cluster, 'a b', hook);
  expect(output).toContain(reason);
  expect(output).toContain(`left behind: ${leftBehind}`);
  expect([status, cluster.left]).toEqual([1, leftBehind === 'nothing' ? [] : ['rackwatch-reboot-record']]);
  expect(cluster.changes).not.toContain('evacuate b');
});

test.each([
  [REBOOT, 'Call to Reboot failed: Access denied', 1, 'a is evacuated, and was not rebooted'],
  [REBOOT, 'ann@a: Permission denied (publickey).', 255, 'a is evacuated, and was not rebooted'],
  [RESTORE, 'Failed to start instance "x": Missing source path', 1, 'a was rebooted, and may still be evacuated'],
  [RESTORE, 'Failed to start instance "x": context deadline exceeded', 1, 'a was rebooted, and may still be evacuated'],
])('stops at once if %s fails with "%s"', async (call, words, code, leftBehind) => {
  const { output, status } = await reboot(cluster, 'a b', on(call, failed(words, code)));
  expect(output).toContain(words);
  expect(output).toContain(`left behind: ${leftBehind}. Use --resume to finish it, or run: lxc cluster restore a`);
  expect(status).toBe(1);
  expect(cluster.nowMs).toBeLessThan(3 * cluster.durationMs);
});

test.each([
  failed('Connection to a closed by remote host.', 255),
  failed('', 255),
  failed('', 143),
  failed('Error: EOF'),
])('a reboot that ends with %j is no failure', async (exit) => {
  expect(
    await reboot(
      cluster,
      'a',
      on(REBOOT, () => cluster.reboot(cluster.member('a')) && exit),
    ),
  ).toMatchObject({ status: 0 });
});

test.each([
  [/^lxc/, 'Failed to begin transaction'],
  [RESTORE, "Server isn't ready yet"],
  [RESTORE, 'Target cluster member is unavailable'],
  [RESTORE, 'Cluster unavailable'],
])('waits while %s fails after the boot with "%s"', async (call, words) => {
  const member = cluster.member('a');
  const hook = on(call, () => (cluster.nowMs < member.upAtMs + 300_000 ? failed(`Error: ${words}`) : undefined));
  expect(await reboot(cluster, 'a', hook)).toMatchObject({ status: 0 });
});

test('leaves a member alone that somebody else has evacuated', async () => {
  cluster.member('a').status = 'Evacuated';
  expect((await reboot(cluster, '--all')).output).toContain('a is evacuated, and not online');
  expect(cluster.changes).toEqual([]);
});

describe('identity', () => {
  describe.each([
    ['another cluster than lxc would change', { identity: { certificate: 'b'.repeat(64) } }],
    ['from the demo', { identity: { isSimulated: true } }],
    ['does not report which cluster it watches', { identity: { certificate: undefined } }],
    ['the output of rackwatch preflight', { answer: { identity: undefined } }],
    ['the output of rackwatch preflight', { answer: { unrequestedStops: undefined } }],
  ])('"%s"', (reason, fields) => {
    test('prevents even the lock', async () => {
      expect(await reboot(cluster, 'a', on(/./, set(fields)))).toMatchObject({
        status: 1,
        writes: [],
        output: expect.stringContaining(reason),
      });
    });

    test('prevents the reboot if it begins during the evacuation', async () => {
      expect((await reboot(cluster, '--no-ceph a', on(EVACUATE, set(fields)))).output).toContain(reason);
      expect(cluster.changes).toEqual(['evacuate a']);
    });
  });

  test('a renewed certificate is the same cluster', async () => {
    expect(await reboot(cluster, 'a', on(EVACUATE, set({ certificate: 'c'.repeat(64) })))).toMatchObject({ status: 0 });
  });

  const osd = { id: 0, host: 'a', address: '2001:db8::a' };
  test.each([
    [{ cephFsid: 'other', osds: [osd] }, 'its fsid is other, not ours', []],
    [{ osds: [{ ...osd, host: 'x' }] }, 'it sees no osd.0 on a', []],
    [{ osds: [{ ...osd, address: '2001:db8:2::a' }] }, 'it sees no osd.0 on a (2001:db8::a)', []],
    [{ osds: [] }, 'rackwatch watches no Ceph', []],
    [{ osds: [osd] }, 'setting noout', roundOf('a')],
  ])('Ceph %j: %s', async (identity, text, changes) => {
    cluster.identity = { cephFsid: undefined, ...identity };
    expect((await reboot(cluster, 'a')).output).toContain(text);
    expect(cluster.changes).toEqual(changes);
  });
});

test('keeps a noout that was set before', async () => {
  cluster.noout = true;
  expect((await reboot(cluster, 'a')).output).toContain('noout was set before, and stays set');
  expect(cluster.changes).toEqual(stepsOf('a'));
});

test.each([
  [/unset noout/, 'noout may still be set (ceph osd unset noout: denied)'],
  [/DELETE \S+reboot\?/, 'the lock may still be held (denied)'],
])('fails if %s fails, and --resume cleans up', async (call, text) => {
  expect(await reboot(cluster, 'a', on(call, failed('denied')))).toMatchObject({
    status: 1,
    output: expect.stringContaining(text),
  });
  expect([(await reboot(cluster, '--resume')).status, cluster.left, cluster.changes]).toEqual([0, [], roundOf('a')]);
});

test.each([
  [{ name: 'A.example.org' }, 'is a'],
  [{ addresses: ['2001:db8::a'] }, 'is 2001:db8::a'],
  [{ addresses: ['00:16:3e:00:00:0a'] }, 'is its instance db.eu/running-a'],
  [{ bootId: 'boot-a-0' }, 'has its boot id'],
])('does not reboot its own host %j, but the others', async (machine, evidence) => {
  expect((await reboot(cluster, '--all', undefined, machine)).output).toContain(
    `of a would end this run: this host ${evidence}.`,
  );
  await reboot(cluster, 'b', undefined, machine);
  expect(cluster.changes).toEqual(roundOf('b'));
});

test.each(['Debian', 'IncusOS'])('--if-needed on %s', async (os) => {
  cluster.os = os;
  cluster.member('a').needsReboot = false;
  const { calls, status } = await reboot(cluster, '--all --if-needed --client incus');
  expect([status, cluster.changes]).toEqual([0, roundOf('b')]);
  expect(calls.some((call) => call.startsWith('ssh'))).toBe(os === 'Debian');
});

test.each([
  [0, 0, roundOf('a')],
  [1, 0, []],
  [255, 1, []],
])('--needs-reboot with the status %i', async (code, expected, changes) => {
  const { status } = await reboot(cluster, '--needs-reboot ask a', on(/^ask/, failed('', code)));
  expect([status, cluster.changes]).toEqual([expected, changes]);
});

test.each(['', '--boot-id id '])('%s--reboot needs no ssh', async (option) => {
  const member = cluster.member('a');
  const [cycle, id] = [on(/^cycle/, () => cluster.reboot(member)), on(/^id/, () => ok(`${member.boots}`))];
  const hook: Hook = (...call) => cycle(...call) ?? id(...call);
  const { calls, status } = await reboot(cluster, `${option}--reboot cycle a`, hook);
  expect([status, calls.filter((call) => call.startsWith('ssh'))]).toEqual([0, []]);
  expect(
    (await reboot(cluster, `${option}--reboot true a`, (call) => (call === 'true' ? ok() : hook(call, 0)))).output,
  ).toContain('has not restarted');
});

test.each([
  ['1m', 1, roundOf('a')],
  ['03:01', 1, roundOf('a')],
  ['23:00', 1, []],
  ['5:30', 0, roundOf('a', 'b')],
])('--until %s in a run from 03:00', async (time, status, changes) => {
  expect([(await reboot(cluster, `--all --until ${time}`)).status, cluster.changes]).toEqual([status, changes]);
});

test('--dry-run asks for each member and changes nothing', async () => {
  expect(await reboot(cluster, '--dry-run a b')).toMatchObject({ status: 0, writes: [] });
  const { output, status } = await reboot(cluster, '--dry-run a b', on(/preflight b/, set(no)));
  expect(output).toMatch(/a: would set noout, evacuate.*b: no: mon.c is down.*cannot be rebooted now: b/s);
  expect(status).toBe(1);
});

test('a wrong name stops the run before its first member', async () => {
  expect(await reboot(cluster, 'a c')).toMatchObject({
    status: 1,
    writes: [],
    output: expect.stringContaining('there are: a, b'),
  });
});
