import { chownSync, readdirSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { configFile, oneSource, startRackwatch } from './program.ts';
import { serveWithConfig } from './serve-state.ts';

test('serve and the commands find the default state, and leave all files to the owner of its folder', async () => {
  const config = configFile(oneSource);
  const folder = dirname(config);
  if (process.getuid?.() === 0) for (const path of [folder, config]) chownSync(path, 4711, 0);
  const run = async (...args: readonly string[]) => {
    const command = startRackwatch(...args, '--config', config);
    await command.ended;
    return command.output();
  };
  const plan = () => run('accept', '--planned', '--all', '--until', '1h');
  expect(await plan()).toContain(`${join(folder, 'state')} does not exist`);
  const serve = await serveWithConfig(config);
  expect(await serve.hasFinding()).toBe(false);
  await plan();
  expect(await serve.get('/metrics')).toMatch(/^rackwatch_planned_work/m);
  serve.child.kill('SIGTERM');
  await serve.ended;
  expect(await plan()).toContain('no running rackwatch uses');
  await run('configure');

  // The other programs read their files through the group of the folder.
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(
    (name) => !/^(alerts|grafana)\//.test(name),
  );
  expect(names).toEqual(expect.arrayContaining(['state/state.json', 'state/state.json.planned', 'compose.yaml']));
  const isReadable = (name: string) => {
    const { mode, uid } = statSync(join(folder, name));
    return uid === statSync(folder).uid || (mode & 0o004) !== 0;
  };
  expect(names.filter((name) => !isReadable(name))).toEqual([]);
});
