import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { FakeCluster, failed, ok } from './fake-cluster.ts';
import { EVACUATE, hooks, on, REBOOT, RESTORE, reboot } from './fake-host.ts';
import { createInstance, ORIGIN, releaseNames, setStatus } from './fake-maintenance.ts';

let cluster: FakeCluster;
// rackwatch does not see these instances.
const createCluster = () => {
  const created = new FakeCluster();
  created.instances.push(createInstance('db', 'a'), createInstance('mail', 'a'), createInstance('www', 'b'));
  return created;
};
beforeEach(() => {
  cluster = createCluster();
});
afterEach(() => expect(cluster.violations).toEqual([]));

const [START, RECOVER] = [/"action":"start"/, /--expect/];
const TIMER = '--all --if-needed --until 3h';
const stop = (name: string) => () => setStatus(cluster.instance(name), 'Stopped');
const block = (immovable?: string) => () => void Object.assign(cluster, { immovable });
const listStopped = () =>
  cluster.instances
    .filter(({ name, status }) => status !== 'Running' && !name.startsWith('stopped'))
    .map(({ name }) => name);

async function expectRun(status: number, ...args: [string, Parameters<typeof reboot>[2]?]): Promise<string> {
  const { output, ...result } = await reboot(cluster, ...args);
  expect(result.status, output).toBe(status);
  return output;
}

function expectAsBefore(): void {
  expect([cluster.instances, cluster.left]).toEqual([createCluster().instances, []]);
  expect(cluster.member('a')).toMatchObject({ boots: 1, status: 'Online' });
}

describe.each(releaseNames)('on %s', (release) => {
  const staysEvacuated = release === 'lxd-6.9';
  beforeEach(() => void Object.assign(cluster, { release }));

  describe('after an evacuation that fails halfway', () => {
    let output: string;
    beforeEach(async () => {
      output = await expectRun(1, 'a', on(EVACUATE, block('db')));
      block()();
    });

    test('the run starts what can run, and only advises a restore that works', () => {
      expect(listStopped()).toEqual(staysEvacuated ? ['db'] : []);
      expect(output.includes('left behind: db.eu/db was stopped')).toBe(staysEvacuated);
      expect(output.includes('cluster restore a')).toBe(staysEvacuated);
    });

    test('--resume finishes the member, also at the second attempt, and the timer continues', async () => {
      await expectRun(1, '--resume', on(EVACUATE, block('mail')));
      block()();
      await expectRun(0, '--resume');
      expectAsBefore();
      expect(await expectRun(0, TIMER)).toContain('rebooted and back: b\n');
    });

    test('the timer finishes the member once it is online', async () => {
      if (staysEvacuated) {
        expect(await expectRun(1, TIMER)).toContain('Use --resume');
        cluster.restore(cluster.member('a'));
        cluster.pass(cluster.durationMs);
      }
      expect(await expectRun(0, TIMER)).not.toContain('has not returned');
      expectAsBefore();
    });

    test('the advice for an instance that can never move works', async () => {
      expect(output).toContain('set its cluster.evacuate=stop');
      cluster.instance('db').expanded_config = { 'cluster.evacuate': 'stop' };
      await expectRun(0, '--resume', block('db'));
      expect([listStopped(), cluster.member('a').boots]).toEqual([[], 1]);
    });

    test('a no for the second attempt keeps the record', async () => {
      cluster.answer = { answer: 'no', reasons: [{ text: 'mon.c is down' }] };
      expect(await expectRun(1, '--resume')).toContain('left behind: a was not rebooted');
      cluster.answer = {};
      await expectRun(0, '--resume');
      expectAsBefore();
    });

    test('--resume leaves what the owner has stopped since', async () => {
      stop('mail')();
      expect(await expectRun(0, '--resume')).toContain('db.eu/mail was stopped meanwhile');
      expect(listStopped()).toEqual(['mail']);
    });
  });

  test('after a failed restore, the instance runs where it is, and --resume brings it back', async () => {
    await expectRun(1, 'a', on(RESTORE, block('db')));
    expect(cluster.instance('db')).toMatchObject({ status: 'Running', location: 'elsewhere' });
    block()();
    await expectRun(0, '--resume');
    expectAsBefore();
  });
});

test('starts an instance that an earlier evacuation has displaced, and an early restore stops', async () => {
  Object.assign(cluster.instance('running-a'), { location: 'b' }).config[ORIGIN] = 'a';
  cluster.refusesEarlyRestore = true;
  await expectRun(0, 'a');
  expectAsBefore();
});

test('an instance that its owner starts during the reboot must run too', async () => {
  const start = () => setStatus(cluster.instance('stopped-a'), 'Running');
  await expectRun(0, 'a', hooks(on(REBOOT, start), on(RESTORE, stop('stopped-a'))));
  expect(cluster.instance('stopped-a').status).toBe('Running');
});

test.each([
  ['db', REBOOT],
  ['running-a', RECOVER],
  ['www', RESTORE],
])('%s stays stopped if its owner stops it at %s', async (name, call) => {
  expect(await expectRun(0, 'a', on(call, stop(name)))).toContain(`db.eu/${name} was stopped meanwhile`);
  expect(listStopped()).toEqual([name]);
});

test.each([EVACUATE, RESTORE])('starts an instance that has stopped during %s, and says so', async (call) => {
  expect(await expectRun(0, 'a', on(call, stop('db')))).toMatch(
    /starting db.eu\/db.*stop it again if it should not run/,
  );
  expectAsBefore();
});

test.each([
  [REBOOT, ['db']],
  [RESTORE, []],
])('after kill -9 at %s and a stop, %j stays stopped', async (call, stopped) => {
  await reboot(cluster, 'a', on(call, 'SIGKILL'));
  stop('db')();
  expect(await expectRun(0, '--resume')).toContain('db.eu/db');
  expect(listStopped()).toEqual(stopped);
});

describe.each(['db', 'www'])('a crash of %s that rackwatch has seen', (name) => {
  beforeEach(() => void Object.assign(cluster.answer, { unrequestedStops: [`instance.db.eu.${name}`] }));

  test('during the reboot is repaired', async () => {
    await expectRun(0, 'a', on(REBOOT, stop(name)));
    expectAsBefore();
  });

  test('after the restore ends the round, until --resume starts it', async () => {
    expect(await expectRun(1, 'a b', on(RECOVER, stop(name)))).toContain(`ran before, and not now: db.eu/${name}`);
    expect(await expectRun(1, TIMER)).toContain('Use --resume');
    await expectRun(0, '--resume');
    expectAsBefore();
  });
});

test('an instance that does not start fails each run, until the record is deleted', async () => {
  const refuse = on(START, failed('Missing source path'));
  await expectRun(1, 'a', hooks(on(RESTORE, stop('db')), refuse));
  expect(await expectRun(1, '--resume', refuse)).toMatch(
    /db.eu\/db has not started: Missing source path.*lxc profile delete rackwatch-reboot-record/s,
  );
  cluster.profiles.delete('rackwatch-reboot-record');
  await expectRun(0, TIMER);
});

test('a deleted instance is named, and not awaited', async () => {
  const remove = () => void cluster.instances.splice(cluster.instances.indexOf(cluster.instance('db')), 1);
  expect(await expectRun(0, 'a', on(REBOOT, remove))).toContain('db.eu/db ran before, and was deleted');
});

test.each([
  [20_000, 0],
  [1e9, 1],
])('instances without a state for %i ms after the boot end the run with %i', async (ms, status) => {
  const member = cluster.member('a');
  const unreported = cluster.instances.map((instance) => ({ ...instance, status: 'Error', config: null }));
  const hook = on(/all-projects/, () =>
    member.boots > 0 && cluster.nowMs < member.upAtMs + ms ? ok(unreported) : undefined,
  );
  expect(await expectRun(status, 'a', hook)).not.toContain('stays stopped');
});

test('does not reboot a member that still runs an instance', async () => {
  const member = cluster.member('a');
  const stay = () => void (member.status === 'Evacuated' && Object.assign(cluster.instance('db'), { location: 'a' }));
  expect(await expectRun(1, 'a', on(/preflight/, stay))).toContain('it still runs db.eu/db');
  await expectRun(0, '--resume');
  expectAsBefore();
});

test('--resume starts the instance of rackwatch without an answer', async () => {
  await reboot(cluster, 'a', on(RESTORE, 'SIGKILL'));
  stop('db')();
  const needsDb = on(/preflight/, () => (listStopped().length > 0 ? failed('Instance is not running') : undefined));
  await expectRun(0, '--resume --client lxc', needsDb);
  expectAsBefore();
});

test('--resume starts an instance that another member has lost meanwhile', async () => {
  await reboot(cluster, 'a', on(REBOOT, 'SIGKILL'));
  cluster.instance('www').status = 'Stopped';
  await expectRun(0, '--resume');
  expectAsBefore();
});

test('a run that skips a partly evacuated member names the command that finishes it', async () => {
  await expectRun(1, 'a', block('db'));
  expect(await expectRun(0, 'b', block())).toContain(
    'running-a has not returned to a. To bring it back, run: rackwatch-reboot a',
  );
  await expectRun(0, 'a');
  expectAsBefore();
});

test('with 6,000 instances, the record fits in an argument, and the run compares all of them', async () => {
  cluster.instances.push(...Array.from({ length: 6000 }, (_, index) => createInstance(`www${index}`, 'b')));
  const lose = on(REBOOT, () => void Object.assign(cluster.instance('www5999'), { status: 'Stopped' }));
  const { calls, status } = await reboot(cluster, 'a', lose);
  expect([status, listStopped(), calls.filter(({ length }) => length >= 2 ** 17).length]).toEqual([0, [], 0]);
});

test.each([
  ['Online', []],
  ['Evacuated', ['evacuate a']],
])('a member that is %s and does not report its instances is not taken for empty', async (status, changes) => {
  const unreported = cluster.instances.map((instance) => ({ ...instance, status: 'Error', config: null }));
  const hook = on(/all-projects/, () => (cluster.member('a').status === status ? ok(unreported) : undefined));
  expect(await expectRun(1, '--no-ceph a', hook)).toContain('a does not report its instances');
  expect(cluster.changes.filter((change) => !change.startsWith('start'))).toEqual(changes);
});

test('asks again if the listing has delayed the evacuation', async () => {
  cluster.instance('db').status = 'Error';
  const no = { answer: 'no', reasons: [{ text: 'mon.c is down' }] };
  await expectRun(1, '--no-ceph a', () => void (cluster.nowMs > 10_000 && Object.assign(cluster.answer, no)));
  expect(cluster.changes).toEqual([]);
});
