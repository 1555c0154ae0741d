import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { appendPlannedWork } from '../../src/verdict/silences/planned-work/file.ts';
import { temporaryFile } from '../support/temporary.ts';
import { start, viewsOf } from '../verdict/assessing.ts';
import { instance, lxd } from '../verdict/small-cluster.ts';
import { configFile } from './program.ts';
import { runCommand } from './run-command.ts';

const instances = [
  instance('web', 'a'),
  instance('db', 'a'),
  instance('db', 'b', { project: 'q' }),
  instance('c', 'a'),
];

function install({ isRunning = true } = {}) {
  const stateFile = temporaryFile('state.json');
  const sources = { lxd: { endpoints: ['unix:///nonexistent'] } };
  const config = configFile(stringify({ sources, expectations: { state_file: stateFile } }));
  const evaluator = start(stateFile, undefined, ['lxd']);
  const planned = () =>
    evaluator.update(viewsOf(lxd({ instances })), Date.now()).verdict.plannedWork?.map(({ thing }) => thing);
  if (isRunning) planned();
  const accept = (line: string) => runCommand('accept', '--config', config, ...line.split(' ').filter(Boolean));
  return { accept, planned, stateFile };
}

test.each([
  ['WEB', 'instance.p.web'],
  ['q/db', 'instance.q.db'],
  ['a', 'server.a'],
  ['server.c', 'server.c'],
  ['q', 'project.q'],
  ['project.p', 'project.p'],
  ['--all', 'everything'],
])('announces, lists and ends work on %s', async (word, thing) => {
  const { accept, planned, stateFile } = install();
  expect((await accept(`--planned ${word} --until 7d`)).stdout).toMatch(/^planned work on .*\nEach replica/);
  expect([planned(), existsSync(`${stateFile}.accepted`)]).toEqual([[thing], false]);
  expect((await accept('')).stdout).toContain('planned work:');
  expect([(await accept(`--planned ${word} --revoke`)).code, planned()]).toEqual([0, []]);
});

test.each([
  ['db --until 1h', 'instance.p.db instance.q.db'],
  ['c --until 1h', 'server.c instance.p.c'],
  ['p/wbe --until 1h', 'no instance, project or server p/wbe'],
  ['web --until 7d1m', 'within a week'],
  ['web --until end', 'within a week'],
  ['web', '--planned needs'],
  ['--until 1h', '--planned needs'],
  ['web --all --until 1h', '--planned needs'],
  ['web --revoke', 'no work on web'],
])('refuses --planned %s', async (line, reason) => {
  const { accept, planned } = install();
  expect(await accept(`--planned ${line}`)).toMatchObject({ code: 1, stderr: expect.stringContaining(reason) });
  expect(planned()).toEqual([]);
});

test('before the first read, only a full name is stored, with a warning', async () => {
  const { accept, planned } = install({ isRunning: false });
  expect((await accept('--planned web --until 1h')).stderr).toContain('PROJECT/INSTANCE');
  expect((await accept('--planned p/web --until 1h')).stderr).toContain('could not be verified');
  expect(planned()).toEqual(['instance.p.web']);
});

test('invalid, newer, distant and expired lines mute nothing, and the file stays short', () => {
  const { planned, stateFile } = install();
  const line = (version: number, inMs: number) =>
    `${JSON.stringify({ version, thing: 'everything', name: '', untilMs: Date.now() + inMs })}\r\n`;
  appendFileSync(`${stateFile}.planned`, `${line(1, -1).repeat(300)}${line(1, 1e10)}${line(2, 1e6)}{"thi`);
  appendPlannedWork(stateFile, { thing: 'server.a', name: 'a', untilMs: Date.now() + 1e6 });
  expect([planned(), planned()]).toEqual([['server.a'], ['server.a']]);
  expect(readFileSync(`${stateFile}.planned`, 'utf8').trim().split('\n')).toHaveLength(2);
});

test('a file with too many announcements is refused, and silences nothing', async () => {
  const { accept, planned, stateFile } = install();
  const line = (index: number) =>
    `${JSON.stringify({ version: 1, thing: `instance.p.c${index}`, name: 'c', untilMs: Date.now() + 3_600_000 })}\n`;
  appendFileSync(`${stateFile}.planned`, Array.from({ length: 10_001 }, (_, index) => line(index)).join(''));
  expect(planned()).toEqual([]);
  const { stderr, stdout } = await accept('');
  expect(stdout + stderr).toContain('.planned has more than the limit of 10000 lines');
});

test('a full file takes no further announcement', () => {
  const { planned, stateFile } = install();
  const work = { thing: 'server.a', name: 'a', untilMs: Date.now() + 3_600_000 };
  appendFileSync(`${stateFile}.planned`, `${JSON.stringify({ version: 1, ...work })}\n`.repeat(10_000));
  expect(() => appendPlannedWork(stateFile, work)).toThrow('has reached the limit of 10000 lines');
  expect(planned()).toEqual(['server.a']);
});
