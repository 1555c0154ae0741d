import { existsSync, rmSync, writeFileSync } from 'node:fs';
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
  source(): object;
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
  const env = { ...lab.env, PATH: `${programs}:${process.env['PATH']}` };
  const client = (...args: string[]) => run(lab.client, args, { env });
  const query = async (path: string) => JSON.parse(await client('query', path));
  const reboot = (...args: string[]) =>
    start(
      `reboot-${lab.client}${lab.env['V'] ?? ''}`,
      rebootProgram,
      ['--client', lab.client, '--no-ceph', '--wait', '5m', '--url', rackwatch.url, ...args],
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

  beforeAll(async () => {
    await lab.start();
    // On a busy machine, the default timeouts would prevent a yes.
    const source = { ...lab.source(), timeout: '90s', stale_after: '10m' };
    const sources = { [lab.client === 'lxc' ? 'lxd' : 'incus']: source };
    rackwatch = await startRackwatch({ sources, scrape_timeout: '100s' });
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
      expect(await client('config', 'get', 'user.rackwatch.lock')).toContain(`pid=${killed.pid}`);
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
