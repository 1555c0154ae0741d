import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from '../../cli/run-command.ts';
import { serveWithState } from '../../cli/serve-state.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { temporaryFile, temporaryFolder } from '../../support/temporary.ts';

/** Each write to a frozen file system hangs in the kernel, as on a Ceph without a quorum. */
function mountFrozen() {
  const image = temporaryFile('image');
  const folder = temporaryFolder();
  execFileSync('mkfs.ext4', ['-q', image, '16M']);
  execFileSync('mount', ['-o', 'loop', image, folder]);
  const thaw = () => spawnSync('fsfreeze', ['--unfreeze', folder]);
  onTestFinished(() => {
    thaw();
    execFileSync('umount', ['--lazy', folder]);
  });
  execFileSync('fsfreeze', ['--freeze', folder]);
  return { stateFile: join(folder, 'state.json'), thaw };
}

describeLab('loop mount', () => {
  test('serve goes on while its state folder hangs, and stores its files afterwards', async () => {
    const { stateFile, thaw } = mountFrozen();
    const { child, ended, get, hasFinding, url } = await serveWithState(stateFile);
    await until(hasFinding, { what: 'the finding' });
    for (const path of ['/metrics', '/-/healthy', '/', '/week', '/history', '/api/report'])
      expect((await fetch(url + path)).status, path).toBe(200);
    expect(await get('/api/verdict')).toMatch(/cannot read the history: the access to \S+ hangs/);
    thaw();
    await until(async () => !(await hasFinding()), { what: 'the end of the finding' });
    expect(['', '.verdict', '.history', '.seen'].filter((suffix) => !existsSync(stateFile + suffix))).toEqual([]);
    child.kill();
    expect((await ended).code).toBe(0);
  });

  test('accept names a full state folder, and does not claim that the fault was never seen', async () => {
    const folder = temporaryFolder();
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=1m', 'tmpfs', folder]);
    onTestFinished(() => void execFileSync('umount', ['--lazy', folder]));
    const { config, get } = await serveWithState(join(folder, 'state.json'));
    await get('/metrics');
    expect(() => writeFileSync(join(folder, 'filler'), Buffer.alloc(2 ** 21))).toThrow('ENOSPC');
    for (const words of [
      ['InstanceDown', 'web'],
      ['--planned', '--all'],
    ]) {
      const { code, stderr } = await runCommand('accept', '--config', config, ...words, '--until', '1h');
      expect([code, stderr]).toEqual([1, expect.stringContaining(`${folder} is full`)]);
    }
  });
});
