import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import type { DemoRack } from '../../src/demo/index.ts';
import { createDebianRoot } from '../cli/configure/folder.ts';
import { hostWithoutSystemd } from '../cli/init/fake-host.ts';
import { fakeLookups } from '../cli/init/run-init.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { modulesOf } from './modules.ts';
import { interruptConfigure, interruptEnrolment } from './record-interrupted.ts';

/** Answers to `init`, in the order of its questions. */
const answers = [
  ...['y', 'n'],
  ...['mail', 'ops@example.org', '', 'mail.example.org', 'ops', 'hunter2'],
  ...['ntfy', 'https://ntfy.example.org/hunter2', '', 'heartbeat', 'https://ping.example.org/hunter2', ''],
  ...['http://rackwatch.example.org:9947', '0.0.0.0'],
  // The login, probes and the weekly report.
  ...['yes', 'y', 'y'],
];

/**
 * Records the folder of `init` in `setup/`, and the files of `configure --for debian` in `etc/`. It calls the functions
 * of both commands, because the commands would probe default ports and write to /etc.
 * `interrupted/` has the files that unfinished runs add to `setup/` or change.
 * @param tree the built release
 */
export async function recordSetup(tree: string, rack: DemoRack, destination: string): Promise<void> {
  const load = modulesOf(tree);
  const [{ setUp }, { askUser }, { configureDebian }, { loadConfig }, { sources }, { insights }] = await Promise.all(
    ['cli/init', 'cli/init/prompt', 'cli/configure/debian', 'config/load', 'sources/index', 'insights/index'].map(load),
  );
  const [folder, root] = [temporaryFolder(), createDebianRoot('0.28.1')];
  const config = join(folder, 'rackwatch.yaml');
  const lxd = rack.sources['lxd'] as { endpoints: readonly string[]; certificate: string; key_file: string };
  const options = { config, endpoint: lxd.endpoints[0], certificate: lxd.certificate, key: lxd.key_file };
  const prompt = askUser(Readable.from(answers.map((answer) => `${answer}\n`)), new PassThrough());
  try {
    // Otherwise `init` creates a random password, which looks like a real secret.
    mkdirSync(join(folder, 'secrets'));
    writeFileSync(join(folder, 'secrets/web.password'), 'hunter2\n', { mode: 0o600 });
    await setUp(options, prompt, fakeLookups({}, folder), hostWithoutSystemd);
    configureDebian(loadConfig(config, sources, insights), root);
    // A private key does not belong in the repository.
    cpSync(folder, join(destination, 'setup'), { recursive: true, filter: (file) => !file.endsWith('.key') });
    cpSync(join(root, 'etc'), join(destination, 'etc'), {
      recursive: true,
      filter: (file) => !file.endsWith('/group'),
    });
    await interruptConfigure(load, config, loadConfig(config, sources, insights), join(destination, 'interrupted'));
    await interruptEnrolment(load, join(destination, 'interrupted'));
  } finally {
    prompt.close();
    for (const path of [folder, root]) rmSync(path, { recursive: true });
  }
}
