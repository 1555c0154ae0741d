import fs, { appendFileSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { describeOutcomes } from '../../../src/cli/configure/outcome-texts.ts';
import { writeFiles } from '../../../src/cli/configure/written-files.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { listFiles } from './folder.ts';

function createDestination() {
  const folder = temporaryFolder();
  const destination = { folder, checksumFile: '.checksums.json', group: process.getgid?.() ?? 0 };
  const write = (secret: string, text: string) =>
    writeFiles(
      [
        { path: 'main.yml', text: `password_file: /etc/secrets/${secret}\n` },
        { path: `secrets/${secret}`, text, isSecret: true },
      ],
      destination,
    );
  const contents = () =>
    Object.fromEntries(listFiles(folder).map((path) => [path, readFileSync(join(folder, path), 'utf8')]));
  const passwordOf = (path: string) => contents()[/secrets\/\S+/.exec(contents()[path] ?? '')?.[0] ?? ''];
  return { folder, write, contents, passwordOf };
}

/** As after `kill -9`, nothing changes after this number of steps, not even in a `finally`. @returns whether `run` was cut */
function killAfter(steps: number, run: () => void): boolean {
  let remaining = steps;
  const names = ['writeFileSync', 'renameSync', 'rmSync', 'chmodSync', 'lchownSync', 'mkdirSync'] as const;
  const spies = names.map((name) => {
    const original = fs[name];
    return vi.spyOn(fs, name).mockImplementation((...args: unknown[]) => {
      if (remaining-- <= 0) throw new Error('killed');
      return Reflect.apply(original, fs, args);
    });
  });
  syncBuiltinESMExports();
  try {
    run();
  } catch (error) {
    if (remaining >= 0) throw error;
  } finally {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
  return remaining < 0;
}

test.each([false, true])('the next run finishes two that were killed at any step (first run: %s)', (isFirst) => {
  const undisturbed = createDestination();
  undisturbed.write('d', 'four');
  let steps = 0;
  for (let wasKilled = true; wasKilled; steps++) {
    const { contents, write } = createDestination();
    if (!isFirst) write('a', 'one');
    wasKilled = killAfter(steps, () => write('b', 'two'));
    killAfter(steps - 3, () => write('b', 'three'));
    write('d', 'four');
    expect(contents(), `step ${steps}`).toEqual(undisturbed.contents());
  }
  expect(steps).toBeGreaterThan(15);
});

test.each(['a', 'b'])('an edited file keeps its secret until the merge, if the new one is called %s', (name) => {
  const { contents, folder, passwordOf, write } = createDestination();
  write('a', 'old');
  appendFileSync(join(folder, 'main.yml'), '# mine\n');
  for (const password of ['new', 'newer', 'newer']) {
    expect(write(name, password).get('main.yml')).toBe('conflict');
    expect([passwordOf('main.yml'), passwordOf('main.yml.new')]).toEqual(['old', password]);
  }
  renameSync(join(folder, 'main.yml.new'), join(folder, 'main.yml'));
  appendFileSync(join(folder, 'main.yml'), '# mine\n');
  expect(write(name, 'newer').get('main.yml')).toBe('edited');
  expect(passwordOf('main.yml')).toBe('newer');
  expect(Object.values(contents())).not.toContain('old');
});

test.each(['{"main.yml": ', '{"version": 2}'])('the checksums %s are moved aside and named', (text) => {
  const { contents, folder, write } = createDestination();
  writeFileSync(join(folder, '.checksums.json'), text);
  const [name = ''] =
    /\.checksums\.json\.invalid\S+(?=\. )/.exec(describeOutcomes(write('a', 'one'), folder).join()) ?? [];
  expect(contents()[name]).toBe(text);
});
