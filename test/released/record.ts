import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { parse, stringify } from 'yaml';
import { recordAcceptedOutage } from './accepted-outage.ts';
import { buildCommit } from './build-commit.ts';
import { formatKeys, listKeys } from './config-keys.ts';
import { withRack } from './installation.ts';
import { recordKilled, restartKilled } from './killed.ts';
import { parseMetrics } from './metrics.ts';
import { modulesOf } from './modules.ts';
import { recordReboot } from './record-reboot.ts';
import { recordSetup, replacePaths } from './record-setup.ts';
import { restart, watchFaults, watchHealthy } from './situations.ts';
import { listFieldsAfterYear, readWeek, reopenWeek, watchWeek } from './week.ts';

/**
 * `npm run released -- COMMIT` writes the files of a released commit, as its users have them, to a folder beside this
 * file. It builds the commit with the dependencies of this checkout, and needs a few minutes.
 */
const root = fileURLToPath(new URL('../..', import.meta.url));
const [name = ''] = process.argv.slice(2);
const commit = execFileSync('git', ['rev-parse', '--short=7', `${name}^{commit}`], {
  cwd: root,
  encoding: 'utf8',
}).trim();
const folder = fileURLToPath(new URL(`${commit}/`, import.meta.url));
const tree = mkdtempSync(join(tmpdir(), 'rackwatch-released-'));

const read = (path: string): string => readFileSync(join(tree, path), 'utf8');
const write = (path: string, text: string): void => writeFileSync(join(folder, path), text);
const listFiles = (path: string, extension: string): string[] =>
  readdirSync(join(tree, path)).filter((file) => file.endsWith(extension));
const joinLines = (lines: Iterable<string>): string => `${[...new Set(lines)].sort().join('\n')}\n`;
const withoutComments = (text: string): string => text.replaceAll(/^ *(#.*)?\n/gm, '');

const importBuilt = (path: string) => import(pathToFileURL(join(tree, path)).href);

interface Rule {
  readonly record?: string;
  annotations?: unknown;
}

/** Writes the rules without annotations, to which no other file refers, and the names of the recording rules. */
function writeRules(): void {
  mkdirSync(join(folder, 'rules'), { recursive: true });
  const recorded: string[] = [];
  for (const file of listFiles('alerts/rules', '.yml')) {
    const { groups } = parse(read(`alerts/rules/${file}`)) as { groups: { rules: Rule[] }[] };
    for (const rule of groups.flatMap(({ rules }) => rules)) {
      delete rule.annotations;
      if (rule.record) recorded.push(rule.record);
    }
    write(`rules/${file}`, stringify({ groups }, { lineWidth: 0 }));
  }
  write('recording-rules.txt', joinLines(recorded));
}

/** All PromQL expressions in a part of a dashboard. */
function* listQueries(part: unknown): Generator<string> {
  if (typeof part !== 'object' || part === null) return;
  for (const [key, value] of Object.entries(part)) {
    if (key === 'expr' && typeof value === 'string') yield value.replaceAll(/\s+/g, ' ');
    else yield* listQueries(value);
  }
}

/** `NAME TYPE LABEL…` of each metric, from the references. */
function listMetrics(): string[] {
  const files = execFileSync('find', ['src', '-name', 'METRICS.md'], { cwd: tree, encoding: 'utf8' })
    .trim()
    .split('\n');
  return files.flatMap((file) => parseMetrics(read(file)).map((parts) => parts.join(' ')));
}

/** The command lines that the commit accepts, with their exit codes. */
function listCommands(program: string, file: string): string[] {
  const commandLines = readFileSync(new URL(file, import.meta.url), 'utf8')
    .trim()
    .split('\n');
  return commandLines.flatMap((line) => {
    const code = exitCodeOf([join(tree, program), ...line.split(' ')]);
    return code === 2 ? [] : [`${code} ${line}`];
  });
}

function exitCodeOf(args: readonly string[]): number {
  try {
    execFileSync(process.execPath, args, { cwd: tree, stdio: 'ignore' });
    return 0;
  } catch (error) {
    return (error as { status: number }).status;
  }
}

/** Runs the commit with its own simulated cluster, and writes its stored files and its responses. */
async function writeSituations(): Promise<void> {
  const { startDemoRack } = await importBuilt('dist/demo/index.js');
  const build = { main: join(tree, 'dist/main.js'), startDemoRack };
  const stateFolder = join(folder, 'state');
  const runtimeFolder = join(folder, 'run/rackwatch');
  for (const path of [stateFolder, runtimeFolder, join(folder, 'json')]) mkdirSync(path, { recursive: true });
  // `serve` inherits this variable, as it does from systemd.
  process.env.RUNTIME_DIRECTORY = runtimeFolder;
  await withRack(build, (rack) => recordSetup(tree, rack, folder));
  await watchHealthy(build, stateFolder);
  copyFileSync(join(stateFolder, 'state.json'), join(folder, 'state.json'));
  await watchFaults(build, stateFolder);
  const { json, routes } = await restart(build, stateFolder);
  write('routes.txt', joinLines(routes));
  for (const [name, value] of Object.entries(json)) write(`json/${name}.json`, `${JSON.stringify(value, null, 1)}\n`);
}

/** Writes the archive of a week, and the responses that the commit creates from it. */
async function writeWeek(): Promise<void> {
  const stateFile = join(tree, 'state.json');
  const archive = join(folder, 'week/state.json.archive');
  await watchWeek(tree, stateFile);
  cpSync(`${stateFile}.archive`, archive, { recursive: true });
  const site = await reopenWeek(tree, archive);
  try {
    for (const [name, value] of Object.entries(await readWeek(site)))
      write(`week/${name}.json`, `${JSON.stringify(value, null, 1)}\n`);
    write('week/fields.txt', joinLines(await listFieldsAfterYear(site)));
  } finally {
    await site.close();
  }
}

/** Writes the state folder of a killed process, and the responses of the next one. */
async function writeKilled(): Promise<void> {
  const stateFolder = join(folder, 'killed/state');
  await recordKilled(tree, stateFolder);
  const { responses } = await restartKilled(tree, stateFolder);
  write('killed/responses.json', `${JSON.stringify(responses, null, 1)}\n`);
}

/** Writes the state folder of a process that stops while an accepted outage recovers, and its last responses. */
async function writeAcceptedOutage(): Promise<void> {
  const responses = await recordAcceptedOutage(tree, join(folder, 'accepted-outage/state'));
  write('accepted-outage/responses.json', `${JSON.stringify(responses, null, 1)}\n`);
}

/** `ENTRY NAME` of each value that the package exports. */
async function listExports(): Promise<string[]> {
  const entries = Object.entries<{ readonly default: string }>(JSON.parse(read('package.json')).exports);
  const lists = entries.map(async ([entry, { default: path }]) =>
    Object.keys(await importBuilt(path)).map((name) => `${entry} ${name}`),
  );
  return (await Promise.all(lists)).flat();
}

try {
  buildCommit(commit, tree);
  rmSync(folder, { recursive: true, force: true });
  writeRules();
  cpSync(join(tree, 'alerts/rules'), join(folder, 'shipped-rules'), { recursive: true });
  write('rackwatch.yaml', withoutComments(read('rackwatch.example.yaml')));
  write('keys.json', formatKeys(listKeys(JSON.parse(read('src/config/rackwatch.schema.json')))));
  for (const file of ['alertmanager.yml', 'prometheus.yml']) write(file, withoutComments(read(`alerts/${file}`)));
  const dashboards = listFiles('dashboards', '.json').map((file) => JSON.parse(read(`dashboards/${file}`)));
  write('queries.txt', joinLines(listQueries(dashboards)));
  write('dashboards.txt', joinLines(dashboards.map(({ uid }) => uid)));
  write('exports.txt', joinLines(await listExports()));
  write('metrics.txt', joinLines(listMetrics()));
  write('commands.txt', joinLines(listCommands('dist/main.js', 'command-lines.txt')));
  write('reboot-commands.txt', joinLines(listCommands('bin/rackwatch-reboot', 'reboot-command-lines.txt')));
  const interruptions = await recordReboot(modulesOf(tree));
  write('reboot.jsonl', interruptions.map((state) => `${JSON.stringify(state)}\n`).join(''));
  await writeWeek();
  await writeKilled();
  await writeAcceptedOutage();
  await writeSituations();
  // The state files name the sockets of the demo.
  replacePaths(folder, { [`${tmpdir()}/`]: '/run/' });
} finally {
  rmSync(tree, { recursive: true, force: true });
}
