import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { createApi } from '../../src/reboot/api.ts';
import { Lock } from '../../src/reboot/lock.ts';
import { ChangeRecord } from '../../src/reboot/record.ts';
import { startProgram } from '../cli/program.ts';
import { FakeCluster } from '../reboot/fake-cluster.ts';
import { fakeHost, on, reboot } from '../reboot/fake-host.ts';
import { type Interruption, restoreCluster } from './record-reboot.ts';
import { INTERFACE, linesOf, releasesWith } from './releases.ts';

const program = fileURLToPath(new URL('../../bin/rackwatch-reboot', import.meta.url));

test.each(linesOf(INTERFACE, 'reboot-commands.txt'))('rackwatch-reboot keeps the exit code: %s', async (line) => {
  const [code, ...args] = line.split(' ');
  expect(await startProgram(program, args).ended).toMatchObject({ code: Number(code) });
});

describe.each(releasesWith('reboot.jsonl'))('rackwatch-reboot of %s', (release) => {
  const states = linesOf(release, 'reboot.jsonl').map((line): Interruption => JSON.parse(line));

  describe.each(states)('in state %#', (state) => {
    const owner = JSON.parse(state.profiles['rackwatch-reboot']?.['user.rackwatch.owner'] ?? '');
    const record = JSON.parse(state.profiles['rackwatch-reboot-record']?.['user.rackwatch.reboot'] ?? '{}');

    test('the lock and the record are read whole', async () => {
      const host = fakeHost(restoreCluster(state));
      const api = createApi(host, 'lxc');
      expect(await new Lock(api, host, 'lxc').findAbandoned()).toMatchObject(owner);
      expect(await new ChangeRecord(api, host).read()).toMatchObject(record);
    });

    test('a run that is still active keeps its lock', async () => {
      const result = await reboot(restoreCluster(state), '--resume', undefined, { startOf: () => owner.start });
      expect(result).toMatchObject({ status: 1, writes: [], output: expect.stringContaining('It is still running') });
    });

    test('--resume finishes a killed run, and the member reboots once', async () => {
      const cluster = restoreCluster(state);
      // A run with `--reboot` stores the uptime, and must be resumed with that option.
      const option = record.progress?.boot?.uptime ? ' --reboot power-cycle' : '';
      const powerCycle = on(/^power-cycle$/, () => cluster.reboot(cluster.member('a')));
      const { output, status } = await reboot(cluster, `a --resume --if-needed${option}`, powerCycle);
      // Up to 0.9.0, a run also copied its lock to a server key, which the upgrade steps remove.
      expect([status, cluster.violations, cluster.left], output).toEqual([0, [], Object.keys(state.config)]);
      expect(cluster.member('a')).toMatchObject({ boots: 1, status: 'Online' });
      expect(cluster.instances).toEqual(new FakeCluster().instances);
    });
  });
});
