import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { temporaryFile } from '../support/temporary.ts';
import { serveWithState } from './serve-state.ts';

test.runIf(process.platform === 'linux')('a second serve warns, and takes over when the first is killed', async () => {
  const stateFile = temporaryFile('state.json');
  const writer = () => JSON.parse(readFileSync(`${stateFile}.seen`, 'utf8')).process.pid;
  const first = await serveWithState(stateFile);
  const second = await serveWithState(stateFile);
  expect([await first.hasFinding(), await second.hasFinding(), writer()]).toEqual([false, true, first.child.pid]);
  for (const text of [second.output(), await second.get('/')])
    expect(text).toContain(`another process (pid ${first.child.pid} `);
  first.child.kill('SIGKILL');
  await first.ended;
  expect([await second.hasFinding(), writer()]).toEqual([false, second.child.pid]);
});
