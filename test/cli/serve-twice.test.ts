import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { temporaryFile } from '../support/temporary.ts';
import { configFile, oneSource } from './program.ts';
import { serveWithConfig, serveWithState } from './serve-state.ts';

const writerOf = (stateFile: string) => JSON.parse(readFileSync(`${stateFile}.seen`, 'utf8')).process.pid;

describe.runIf(process.platform === 'linux')('a second serve', () => {
  test('with the same configuration shares the default state, and takes over when the first is killed', async () => {
    const config = configFile(oneSource);
    const writer = () => writerOf(join(dirname(config), 'state/state.json'));
    const first = await serveWithConfig(config);
    const second = await serveWithConfig(config);
    expect([await first.hasFinding(), await second.hasFinding(), writer()]).toEqual([false, false, first.child.pid]);
    first.child.kill('SIGKILL');
    await first.ended;
    expect([await second.hasFinding(), writer()]).toEqual([false, second.child.pid]);
  });

  test('with other sources warns about a shared state file', async () => {
    const stateFile = temporaryFile('state.json');
    const first = await serveWithState(stateFile);
    const second = await serveWithState(stateFile, oneSource.replace(':1"', ':2"'));
    expect([await first.hasFinding(), await second.hasFinding()]).toEqual([false, true]);
    expect(writerOf(stateFile)).toBe(first.child.pid);
    for (const text of [second.output(), await second.get('/')])
      expect(text).toContain(`another process (pid ${first.child.pid} `);
  });
});
