import { existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { main } from '../../cli/program.ts';
import { freePort } from '../../support/free-port.ts';
import { incusLab } from '../../support/labs/incus.ts';
import { run, until } from '../../support/labs/lab.ts';
import { treeOf } from '../../support/labs/needs.ts';
import { type Running, start } from '../../support/labs/process.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import { rebootProgram } from '../../support/labs/reboot.ts';
import { temporaryFile } from '../../support/temporary.ts';

/** Three members with two containers each. The client is connected to m1, so it has no server while that reboots. */
interface Lab {
  readonly client: 'lxc' | 'incus';
  readonly env: Readonly<Record<string, string>>;
  /** A container of m2 in the default project. */
  readonly instance: string;
  source(kind: 'client' | 'restricted'): object;
  socket(member: 'm1'): string;
  start(): Promise<unknown>;
  stop(): Promise<unknown>;
}

export function withIncus(release: '6' | '7'): Lab {
  const lab = incusLab(release);
  const env = { V: release, TREE: treeOf(`incus${release}`) };
  return { ...lab, client: 'incus', env, instance: `n${release}-a2` };
}

const programs = fileURLToPath(new URL('../../support/labs/reboot/daemon-bin', import.meta.url));
const members = ['m1', 'm2', 'm3'];

async function expectExit(copy: Running, status: number | string): Promise<string> {
  expect(await copy.ended, copy.output()).toBe(status);
  return copy.output();
}

export function testRounds(lab: Lab): void {
  let rackwatch: Rackwatch;
  const env = { ...lab.env, SSH_REACHES: '', PATH: `${programs}:${process.env['PATH']}` };
  const client = (...args: string[]) => run(lab.client, args, { env });
  const query = async (path: string) => JSON.parse(await client('query', path));
  const reboot = (...args: string[]) =>
    start(
      `reboot-${lab.client}${lab.env['V'] ?? ''}`,
      rebootProgram,
      ['--no-ceph', '--wait', '5m', '--url', rackwatch.url, ...args],
      { env },
    );
  const readBoots = () => Promise.all(members.map((member) => run(`${programs}/ssh`, [member, 'cat'], { env })));
  const readState = async () => ({
    config: (await query('/1.0')).config,
    profiles: await query('/1.0/profiles'),
    members: (await query('/1.0/cluster/members?recursion=1')).map(({ status }: { status: string }) => status),
    instances: await client('list', '--all-projects', '--format=csv', '--columns=nsL'),
  });

  /** The cluster is as before the action, and these members have a new boot. */
  async function expectReboots(expected: readonly string[], action: () => Promise<unknown>): Promise<void> {
    const [state, before] = [await readState(), await readBoots()];
    await action();
    const after = await readBoots();
    expect(members.filter((_, index) => after[index] !== before[index])).toEqual(expected);
    expect(await readState()).toEqual(state);
  }

  const watch = (kind: 'client' | 'restricted') => {
    // On a busy machine, the default timeouts would prevent a yes.
    const source = { ...lab.source(kind), timeout: '90s', stale_after: '10m' };
    const sources = { [lab.client === 'lxc' ? 'lxd' : 'incus']: source };
    return startRackwatch({ sources, scrape_timeout: '100s' });
  };
  const labFile = (path: string) => join(lab.socket('m1'), '../..', path);

  /** Meanwhile, m1 and m3 cannot receive an instance that has a snapshot. */
  async function withFailingMoves<T>(action: () => Promise<T>): Promise<T> {
    const folders = ['m1', 'm3'].map((member) => labFile(`${member}/storage-pools/default/containers-snapshots`));
    const replace = (create: (folder: string) => unknown) => {
      for (const folder of folders) {
        rmSync(folder, { recursive: true });
        create(folder);
      }
    };
    replace((folder) => symlinkSync('missing/folder', folder));
    return action().finally(() => replace(mkdirSync));
  }

  beforeAll(async () => {
    await lab.start();
    rackwatch = await watch('client');
  });

  afterAll(async () => {
    await rackwatch?.stop();
    await lab.stop();
  });

  test('of two copies that start together, one reboots all members', () =>
    expectReboots(members, async () => {
      const copies = [reboot('--all'), reboot('--all')];
      const statuses = await Promise.all(copies.map(({ ended }) => ended));
      expect(statuses.sort(), copies.map((copy) => copy.output()).join('\n')).toEqual([0, 1]);
    }));

  test('after an evacuation that fails halfway, --resume finishes the member, and the timer continues', () =>
    expectReboots(['m2', 'm3'], async () => {
      // This rackwatch only sees the project web. Incus 6.0 would also hide the pools, which a yes needs.
      const restricted = await watch(lab.env['V'] === '6' ? 'client' : 'restricted');
      onTestFinished(async () => void (await restricted.stop()));
      const [url, immovable] = [`--url=${restricted.url}`, `${lab.instance}-late`];
      await client('launch', 'bb', immovable, '--target=m2');
      await client('query', '--wait', '-X', 'POST', '-d', '{}', `/1.0/instances/${immovable}/snapshots`);
      for (const member of ['m2', 'm3']) writeFileSync(labFile(`run/${member}.reboot-required`), '');
      const timer = () => reboot('--all', '--if-needed', '--until', '3h', url);

      const output = await withFailingMoves(() => expectExit(timer(), 1));
      expect(output).toMatch(/containers-snapshots.*m2 may be partly evacuated/s);
      const isEvacuated = (await query('/1.0/cluster/members/m2')).status === 'Evacuated';
      expect((await query(`/1.0/instances/${lab.instance}`)).location).not.toBe('m2');
      expect((await readState()).instances.includes('STOPPED'), output).toBe(isEvacuated);
      expect(output.includes('cluster restore m2')).toBe(isEvacuated);

      await client('stop', lab.instance);
      expect(await expectExit(reboot('--resume', url), 0)).toContain(`${lab.instance} was stopped meanwhile`);
      expect(await query(`/1.0/instances/${immovable}`)).toMatchObject({ status: 'Running', location: 'm2' });
      expect(await query(`/1.0/instances/${lab.instance}`)).toMatchObject({ status: 'Stopped', location: 'm2' });
      await client('start', lab.instance);
      await client('delete', '--force', immovable);
      expect(await expectExit(timer(), 0)).toContain('rebooted and back: m3\n');
    }));

  test('an ephemeral instance and an ssh that reaches another member prevent the evacuation', () =>
    expectReboots([], async () => {
      const job = `${lab.instance}-job`;
      await client('launch', 'bb', job, '--ephemeral', '--target=m2');
      expect(await expectExit(reboot('m2', '--wait=1s'), 1)).toContain(`ephemeral instance default/${job} (wait`);
      await client('stop', '--force', job);
      env.SSH_REACHES = 'm3';
      const misled = reboot('m2');
      env.SSH_REACHES = '';
      expect(await expectExit(misled, 1)).toContain('ssh m2 reaches the member m3');
    }));

  test('a failed restore ends the round with the words of the server, and --resume finishes that member', () =>
    expectReboots(['m2'], async () => {
      // The source of a disk does not come back after the reboot.
      const source = `/dev/shm/rackwatch-lab-${lab.instance}`;
      onTestFinished(() => rmSync(source, { force: true }));
      writeFileSync(source, '');
      // LXD 5.0.2 crashes if it has to decide whether such a disk can move.
      await client('config', 'set', lab.instance, 'cluster.evacuate=stop');
      await client('config', 'device', 'add', lab.instance, 'data', 'disk', `source=${source}`, 'path=/data');
      const round = reboot('m2', 'm3', '--reboot', `rm ${source}; ssh "$1" reboot`, '--boot-id', 'ssh "$1" cat');
      expect(await expectExit(round, 1)).toContain(source);
      // As advised. Then the member is online, and only this instance is missing.
      await client('config', 'unset', lab.instance, 'volatile.last_state.power');
      expect(await expectExit(reboot('--resume'), 1)).toMatch(/has not started.*m2 was rebooted and is online/s);
      await client('config', 'device', 'remove', lab.instance, 'data');
      await expectExit(reboot('--resume'), 0);
    }));

  test('after kill -9 during an evacuation and a refused reboot, only --resume continues', () =>
    expectReboots(['m3'], async () => {
      const killed = reboot('m3');
      await until(async () => (await query('/1.0/cluster/members/m3')).status.startsWith('Evacu'), {
        what: 'the evacuation begins',
      });
      killed.signal('SIGKILL');
      await expectExit(killed, 'SIGKILL');
      expect(await client('profile', 'get', 'rackwatch-reboot', 'user.rackwatch.owner')).toContain(`pid=${killed.pid}`);
      expect(await expectExit(reboot('m2'), 1)).toContain(`pid=${killed.pid}`);
      await expectExit(reboot('--resume', '--reboot', 'false', '--boot-id', 'ssh "$1" cat'), 1);
      await expectExit(reboot('--resume'), 0);
    }));

  // The demo takes long to start, and the release does not matter here.
  if (lab.env['V'] !== '6') return;
  test('the demo is no reason to change a member with the same name', () =>
    expectReboots([], async () => {
      const address = `127.0.0.1:${await freePort()}`;
      const demo = start('demo', process.execPath, [main, 'demo', '--listen', address]);
      onTestFinished(async () => void (await demo.stop()));
      const answer = await until(async () => (await fetch(`http://${address}/api/preflight?member=abydos`)).json(), {
        what: 'the demo answers',
        timeoutMs: 300_000,
      });
      expect(answer).toMatchObject({ identity: { isSimulated: true } });
      await client('cluster', 'rename', 'm3', 'abydos');
      const marker = temporaryFile('asked');
      await expectExit(reboot('abydos', '--url', `http://${address}`, '--boot-id', `touch ${marker}`), 1);
      expect(existsSync(marker)).toBe(false);
      await client('cluster', 'rename', 'abydos', 'm3');
    }));
}
