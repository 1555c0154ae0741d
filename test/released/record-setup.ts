import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import type { DemoRack } from '../../src/demo/index.ts';
import { createDebianRoot } from '../cli/configure/folder.ts';
import { fakeProbes } from '../cli/init/run-init.ts';
import { temporaryFolder } from '../support/temporary.ts';

/** Answers to `init`, in the order of its questions. */
const answers = [
  ...['y', 'n'],
  ...['mail', 'ops@example.org', '', 'mail.example.org', 'ops', 'hunter2'],
  ...['ntfy', 'https://ntfy.example.org/hunter2', '', 'heartbeat', 'https://ping.example.org/hunter2', ''],
  'http://rackwatch.example.org:9947',
];

/**
 * Records the folder of `init` in `setup/`, and the files of `configure --for debian` in `etc/`. It calls the functions
 * of both commands, because the commands would probe default ports and write to /etc.
 * @param tree the built release
 */
export async function recordSetup(tree: string, rack: DemoRack, destination: string): Promise<void> {
  const load = (path: string) => import(pathToFileURL(join(tree, 'dist', `${path}.js`)).href);
  const [{ setUp }, { askUser }, { configureDebian }, { loadConfig }, { sources }, { insights }] = await Promise.all(
    ['cli/init', 'cli/init/prompt', 'cli/configure/debian', 'config/load', 'sources/index', 'insights/index'].map(load),
  );
  const [folder, root] = [temporaryFolder(), createDebianRoot('0.28.1')];
  const config = join(folder, 'rackwatch.yaml');
  const lxd = rack.sources['lxd'] as { endpoints: readonly string[]; certificate: string; key_file: string };
  const options = { config, endpoint: lxd.endpoints[0], certificate: lxd.certificate, key: lxd.key_file };
  const prompt = askUser(Readable.from(answers.map((answer) => `${answer}\n`)), new PassThrough());
  try {
    await setUp(options, prompt, fakeProbes({}, folder));
    configureDebian(loadConfig(config, sources, insights), root);
    // A private key does not belong in the repository.
    cpSync(folder, join(destination, 'setup'), { recursive: true, filter: (file) => !file.endsWith('.key') });
    cpSync(join(root, 'etc'), join(destination, 'etc'), {
      recursive: true,
      filter: (file) => !file.endsWith('/group'),
    });
  } finally {
    prompt.close();
    for (const path of [folder, root]) rmSync(path, { recursive: true });
  }
}
