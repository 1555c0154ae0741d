import fs, { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { createIdentity } from '../../../../src/self-signed.ts';
import { listFiles } from '../../../cli/configure/folder.ts';
import { startTlsCluster } from '../../../cli/init/fake-tls-cluster.ts';
import { runInit } from '../../../cli/init/run-init.ts';
import { temporaryFile, temporaryFolder } from '../../../support/temporary.ts';

const identity = await createIdentity({ commonName: 'incus', usage: 'server' });
const withOvnKeys = {
  'network.ovn.northbound_connection': 'ssl:192.0.2.11:6641',
  'network.ovn.ca_cert': identity.certificate,
  'network.ovn.client_cert': identity.certificate,
  'network.ovn.client_key': identity.key,
};
const answers = ['y', 'slack', 'https://192.0.2.1/hunter2', '', '10.0.0.5', '', 'y', 'y'];

/** Calls `onRename` after each file that `run` completes. */
async function watchRenames<T>(onRename: () => void, run: () => Promise<T>): Promise<T> {
  const { renameSync } = fs;
  const spy = vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
    renameSync(from, to);
    onRename();
  });
  syncBuiltinESMExports();
  return run().finally(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
}

test('after a kill between any two files, the same command gives the same folder', async () => {
  const { state, token } = await startTlsCluster(identity, withOvnKeys);
  const folder = temporaryFolder();
  const run = (at: string) => runInit({ token, config: join(at, 'rackwatch.yaml') }, {}, answers);
  const moments: { readonly copy: string; readonly trusted: string }[] = [];
  const record = () => {
    // The remaining files are those of `configure`.
    if (!fs.existsSync(join(folder, '.pending-key.json'))) return;
    const copy = temporaryFolder();
    cpSync(folder, copy, { recursive: true });
    moments.push({ copy, trusted: state.trusted });
  };
  const { text } = await watchRenames(record, () => run(folder));
  expect(moments).toHaveLength(14);
  for (const { copy, trusted } of moments) {
    state.trusted = trusted;
    expect((await run(copy)).text).toBe(text);
    expect(listFiles(copy).toSorted()).toEqual(listFiles(folder).toSorted());
  }
});

test('if the answer to the token is lost, the next run needs no token', async () => {
  const { state, token } = await startTlsCluster(identity);
  const config = temporaryFile('rackwatch.yaml');
  state.dropsAnswer = true;
  await expect(runInit({ token, config })).rejects.toThrow('run the same command again');
  expect((await runInit({ config }, {}, [])).output).toContain('✓ incus 2 members');
});

test('a pending key of a newer release is moved aside and named', async () => {
  const { token } = await startTlsCluster(identity);
  const pending = temporaryFile('.pending-key.json');
  writeFileSync(pending, '{"version":2}');
  const { output } = await runInit({ token, config: join(pending, '../rackwatch.yaml') });
  expect(readFileSync(/was moved to (.+)\.$/m.exec(output)?.[1] ?? '', 'utf8')).toBe('{"version":2}');
});
