import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { tryReadText } from '../../config/configured-file.ts';
import { parseKey } from '../../protocols/ceph-monitor/key.ts';
import { monitorData } from '../../sources/ceph/collectors/monitor-data.ts';
import type { CephConfig } from '../../sources/ceph/config.ts';
import { print } from '../print.ts';
import { printable } from '../printable.ts';
import { saveSecret } from './files.ts';
import { Progress } from './progress.ts';
import type { Prompt } from './prompt.ts';
import { createCephKey } from './remedies.ts';
import type { Discovery } from './render.ts';
import { parseSource, trySource } from './try-source.ts';

/** Where a script or an interrupted run has left the key, and where the example configuration has it. */
const preparedFiles = ['secrets/ceph.key', 'ceph.client.rackwatch.keyring'];

/** Asks until a monitor accepts the key, or the answer is empty. @returns the value of `monitor_keyring` */
export async function askForCephKey(
  discovery: Discovery,
  prompt: Prompt,
  folder: string,
  old?: CephConfig,
): Promise<string | undefined> {
  const { managers, monitors } = discovery.ceph;
  const settings = old ?? (managers.length > 0 ? parseSource<CephConfig>('ceph', { managers, monitors }) : undefined);
  if (!settings || settings.monitor_keyring || (settings.monitors.length === 0 && !settings.conf)) return undefined;
  const works = async (path: string) => {
    const trial = trySource('ceph', { ...settings, collectors: {}, monitor_keyring: join(folder, path) });
    const failure = (await new Progress().watch('Ceph', trial)).failureOf('cluster', monitorData.name);
    if (failure) print(printable(`  The Ceph key does not work: ${failure.message}`));
    return !failure;
  };
  const prepared = preparedFiles.filter((path) => existsSync(join(folder, path)));
  for (const path of prepared) if (await works(path)) return path;
  if (prompt.acceptsDefaults) return undefined;
  print(
    'To tell whether a server can reboot, rackwatch needs a read-only Ceph key. On a Ceph host, run:',
    createCephKey(discovery.lxd, settings.monitor_user),
  );
  for (let key = await readKey(prompt); key !== undefined; key = await readKey(prompt)) {
    const path = saveSecret(folder, 'ceph.key', key);
    if (await works(path)) return path;
    if (!prepared.includes(path)) rmSync(join(folder, path));
  }
  return undefined;
}

/** Also takes the two lines of a pasted keyring, or the path of one. */
async function readKey(prompt: Prompt): Promise<string | undefined> {
  for (;;) {
    const answer = await prompt.askSecret('Ceph key, or Enter to skip');
    if (answer === '') return undefined;
    if (/^\[.*\]$/.test(answer)) continue;
    const key = answer.replace(/^.*\bkey\s*=\s*/, '');
    try {
      parseKey(key);
      return key;
    } catch {
      const { text } = tryReadText(answer);
      if (text !== undefined) return text.trim();
      print('  That is not a Ceph key (which starts with A) or the path to a keyring.');
    }
  }
}
