import { execFileSync } from 'node:child_process';
import { copyFileSync, cpSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { recordAcceptedOutage } from './accepted-outage.ts';
import { buildCommit } from './build-commit.ts';
import { listFields } from './fields.ts';
import { withRack } from './installation.ts';
import { recordInternetOutage } from './internet-outage.ts';
import { recordKilled, restartKilled } from './killed.ts';
import { modulesOf } from './modules.ts';
import { joinLines, recordInterface } from './record-interface.ts';
import { recordReboot } from './record-reboot.ts';
import { recordSetup, replacePaths } from './record-setup.ts';
import { restart, watchFaults, watchHealthy } from './situations.ts';
import { listFieldsAfterYear, readWeek, reopenWeek, watchWeek } from './week.ts';

/**
 * `npm run released -- COMMIT` writes the stored files of a release to a folder beside this file, and replaces
 * `interface/` with what its manual shows. It builds the commit with the dependencies of this checkout, and needs a few
 * minutes.
 */
const root = fileURLToPath(new URL('../..', import.meta.url));
const [name = ''] = process.argv.slice(2);
const commit = execFileSync('git', ['rev-parse', '--short=7', `${name}^{commit}`], {
  cwd: root,
  encoding: 'utf8',
}).trim();
const folder = join(import.meta.dirname, commit);
const interfaceFolder = join(import.meta.dirname, 'interface');
const tree = mkdtempSync(join(tmpdir(), 'rackwatch-released-'));

function write(file: string, text: string): void {
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}

/** The release's own reading of its stored files, with which the tests compare. */
const writeResponse = (path: string, value: unknown) =>
  write(join(folder, path), `${JSON.stringify(value, null, 1)}\n`);

const writeFields = (response: string, fields: Iterable<string>) =>
  write(join(interfaceFolder, 'fields', `${response}.txt`), joinLines(fields));

/** Runs the commit with its own simulated cluster, and writes its stored files and its responses. */
async function writeSituations(): Promise<void> {
  const { startDemoRack } = await modulesOf(tree)('demo/index');
  const build = { main: join(tree, 'dist/main.js'), startDemoRack };
  const stateFolder = join(folder, 'state');
  const runtimeFolder = join(folder, 'run/rackwatch');
  for (const path of [stateFolder, runtimeFolder]) mkdirSync(path, { recursive: true });
  // `serve` inherits this variable, as it does from systemd.
  process.env.RUNTIME_DIRECTORY = runtimeFolder;
  await withRack(build, (rack) => recordSetup(tree, rack, folder));
  await watchHealthy(build, stateFolder);
  copyFileSync(join(stateFolder, 'state.json'), join(folder, 'state.json'));
  await watchFaults(build, stateFolder);
  const { json, routes } = await restart(build, stateFolder);
  for (const name of ['verdict', 'verdict-of-bmcs']) writeResponse(`json/${name}.json`, json[name]);
  write(join(interfaceFolder, 'routes.txt'), joinLines(routes));
  writeFields('situations', listFields(json));
}

/** Writes the archive of a week, and the responses that the commit creates from it. */
async function writeWeek(): Promise<void> {
  const stateFile = join(tree, 'state.json');
  const archive = join(folder, 'week/state.json.archive');
  await watchWeek(tree, stateFile);
  cpSync(`${stateFile}.archive`, archive, { recursive: true });
  const site = await reopenWeek(tree, archive);
  try {
    const responses = await readWeek(site);
    for (const [name, value] of Object.entries(responses)) writeResponse(`week/${name}.json`, value);
    writeFields('week', [...listFields(responses), ...(await listFieldsAfterYear(site))]);
  } finally {
    await site.close();
  }
}

/** Writes the state folder of a killed process, and the responses of the next one. */
async function writeKilled(): Promise<void> {
  const stateFolder = join(folder, 'killed/state');
  await recordKilled(tree, stateFolder);
  const { responses } = await restartKilled(tree, stateFolder);
  writeResponse('killed/responses.json', responses);
  writeFields('killed', listFields(responses));
}

/** Writes the state folder of a process that stops while an accepted outage recovers, and its last responses. */
async function writeAcceptedOutage(): Promise<void> {
  const responses = await recordAcceptedOutage(tree, join(folder, 'accepted-outage/state'));
  writeResponse('accepted-outage/responses.json', responses);
  writeFields('accepted-outage', listFields(responses));
}

/** `configure` recognises its files by their checksums, so one generated file of an older release proves the format. */
function pruneOlderReleases(): void {
  const generated = '{setup/{alerts/*,dashboards,compose.yaml},etc/prometheus/{rules,templates,secrets}}';
  for (const path of globSync(`*/${generated}`, { cwd: import.meta.dirname }))
    if (!path.startsWith(commit) && !path.endsWith('/prometheus.yml'))
      rmSync(join(import.meta.dirname, path), { recursive: true });
}

try {
  buildCommit(commit, tree);
  for (const path of [folder, interfaceFolder]) rmSync(path, { recursive: true, force: true });
  await recordInterface(tree, interfaceFolder);
  const interruptions = await recordReboot(modulesOf(tree));
  write(join(folder, 'reboot.jsonl'), interruptions.map((state) => `${JSON.stringify(state)}\n`).join(''));
  await writeWeek();
  await writeKilled();
  await writeAcceptedOutage();
  await recordInternetOutage(tree, join(folder, 'internet-outage/state'));
  await writeSituations();
  // The state files name the sockets of the demo.
  replacePaths(folder, { [`${tmpdir()}/`]: '/run/' });
  const { version } = JSON.parse(readFileSync(join(tree, 'package.json'), 'utf8'));
  write(join(import.meta.dirname, 'latest.json'), `{ "version": "${version}", "commit": "${commit}" }\n`);
  pruneOlderReleases();
} finally {
  rmSync(tree, { recursive: true, force: true });
}
