import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { PassThrough, Readable } from 'node:stream';
import { checksumOf } from '../../src/cli/configure/checksums.ts';
import type { DemoRack } from '../../src/demo/index.ts';
import { createDebianRoot, listFiles } from '../cli/configure/folder.ts';
import { hostWithoutSystemd } from '../cli/init/fake-host.ts';
import { fakeLookups } from '../cli/init/run-init.ts';
import { temporaryFolder } from '../support/temporary.ts';
import { modulesOf } from './modules.ts';
import { interruptConfigure, interruptEnrolment, recordEdits } from './record-interrupted.ts';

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
 * A private key does not belong in the repository. One dashboard is enough to test the checksums, because the UIDs and
 * queries of all dashboards are recorded separately.
 */
const isRecorded = (file: string): boolean => !/\.key$|\/dashboards\/(?!ceph\.)[^/]+\.json$/.test(file);

/** Replaces temporary paths with those of an installation, and updates the checksums of the changed files. */
export function replacePaths(destination: string, paths: Readonly<Record<string, string>>): void {
  const files = listFiles(resolve(destination)).map((file) => join(destination, file));
  const replace = (pairs: readonly (readonly [string, string])[]) =>
    files.flatMap((file) => {
      const before = readFileSync(file, 'utf8');
      const after = pairs.reduce((text, [from, to]) => text.replaceAll(from, to), before);
      if (after === before) return [];
      writeFileSync(file, after);
      return [[checksumOf(before), checksumOf(after)] as const];
    });
  const changedChecksums = replace(Object.entries(paths));
  replace(changedChecksums);
}

/**
 * Records the folder of `init` in `setup/`, and the files of `configure --for debian` in `etc/`. It calls the functions
 * of both commands, because the commands would probe default ports and write to /etc.
 * `interrupted/` has the files that unfinished runs add to `setup/` or change, and `edited/` those of later runs.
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
  const options = {
    config,
    endpoint: lxd.endpoints[0],
    certificate: lxd.certificate,
    key: lxd.key_file,
    'full-access': true,
  };
  const prompt = askUser(Readable.from(answers.map((answer) => `${answer}\n`)), new PassThrough());
  try {
    // Otherwise `init` creates random passwords, which look like real secrets.
    mkdirSync(join(folder, 'secrets'));
    for (const name of ['web', 'metrics', 'alerts'])
      writeFileSync(join(folder, `secrets/${name}.password`), 'hunter2\n', { mode: 0o600 });
    const lookups = { ...fakeLookups({}, folder), hasNodeExporter: async () => true };
    await setUp(options, prompt, lookups, hostWithoutSystemd);
    configureDebian(loadConfig(config, sources, insights), root, config);
    cpSync(folder, join(destination, 'setup'), { recursive: true, filter: isRecorded });
    cpSync(join(root, 'etc'), join(destination, 'etc'), {
      recursive: true,
      filter: (file) => !file.endsWith('/group'),
    });
    await interruptConfigure(load, config, loadConfig(config, sources, insights), join(destination, 'interrupted'));
    await recordEdits(load, config, loadConfig(config, sources, insights), join(destination, 'edited'));
    await interruptEnrolment(load, join(destination, 'interrupted'));
    replacePaths(destination, { [tree]: '/opt/rackwatch', [folder]: '/etc/rackwatch', [root]: '' });
  } finally {
    prompt.close();
    for (const path of [folder, root]) rmSync(path, { recursive: true });
  }
}
