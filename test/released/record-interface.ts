import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { formatKeys, listKeys } from './config-keys.ts';
import { listDashboards, listMetrics, listOptions } from './names.ts';

const USAGE_ERROR = 2;

export const joinLines = (lines: Iterable<string>): string => `${[...new Set(lines)].sort().join('\n')}\n`;
const withoutComments = (text: string): string => text.replaceAll(/^ *(#.*)?\n/gm, '');

/** Writes what the manual of a built release shows to users and their programs. */
export async function recordInterface(tree: string, destination: string): Promise<void> {
  const read = (path: string): string => readFileSync(join(tree, path), 'utf8');
  const readAll = (pattern: string): string[] => globSync(pattern, { cwd: tree }).map(read);
  const write = (path: string, text: string): void => writeFileSync(join(destination, path), text);
  mkdirSync(destination, { recursive: true });

  cpSync(join(tree, 'alerts/rules'), join(destination, 'rules'), { recursive: true });
  const manual = readAll('{README.md,{docs,src,alerts,dashboards}/**/*.md}').join('\n');
  const recordings = readAll('alerts/rules/*.yml').flatMap((text) => text.match(/(?<=record: )\S+/g) ?? []);
  write('recording-rules.txt', joinLines(recordings.filter((name) => manual.includes(name))));

  for (const file of ['alerts/alertmanager.yml', 'alerts/prometheus.yml'])
    write(basename(file), withoutComments(read(file)));
  write('rackwatch.yaml', withoutComments(read('rackwatch.example.yaml')));
  write('keys.json', formatKeys(listKeys(JSON.parse(read('src/config/rackwatch.schema.json')))));
  write('metrics.txt', joinLines(listMetrics(tree).map((words) => words.join(' '))));
  write('dashboards.txt', joinLines(listDashboards(tree)));
  write('queries.txt', joinLines(listQueries(readAll('dashboards/*.json').map((text) => JSON.parse(text)))));
  write('exports.txt', joinLines(await listExports(tree)));
  write('options.txt', joinLines(listOptions(tree)));
  write('commands.txt', joinLines(listCommands(tree, 'dist/main.js', 'command-lines.txt')));
  write('reboot-commands.txt', joinLines(listCommands(tree, 'bin/rackwatch-reboot', 'reboot-command-lines.txt')));
}

/** All PromQL expressions in a part of a dashboard. */
function* listQueries(part: unknown): Generator<string> {
  if (typeof part !== 'object' || part === null) return;
  for (const [key, value] of Object.entries(part)) {
    if (key === 'expr' && typeof value === 'string') yield value.replaceAll(/\s+/g, ' ');
    else yield* listQueries(value);
  }
}

/** `CODE ARGUMENT…` of each command line that the program accepts. */
function* listCommands(tree: string, program: string, file: string): Generator<string> {
  for (const line of readFileSync(new URL(file, import.meta.url), 'utf8')
    .trim()
    .split('\n')) {
    const { status } = spawnSync(process.execPath, [program, ...line.split(' ')], { cwd: tree, stdio: 'ignore' });
    if (status !== USAGE_ERROR) yield `${status} ${line}`;
  }
}

/** `ENTRY NAME` of each value that the package exports. */
async function listExports(tree: string): Promise<string[]> {
  const { exports } = JSON.parse(readFileSync(join(tree, 'package.json'), 'utf8'));
  const lines: string[] = [];
  for (const [entry, { default: path }] of Object.entries<{ readonly default: string }>(exports))
    for (const name of Object.keys(await import(pathToFileURL(join(tree, path)).href))) lines.push(`${entry} ${name}`);
  return lines;
}
