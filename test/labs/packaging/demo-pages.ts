import { expect } from 'vitest';
import { startProgram } from '../../cli/program.ts';
import { until } from '../../support/labs/lab.ts';
import { expectPagesWithFiles, fetchText } from '../../support/page-files.ts';

/** Runs the demo of an installed program, and requests its pages. */
export async function expectDemoPages(program: string): Promise<void> {
  const { child, ended, output } = startProgram(program, ['demo', '--listen', '127.0.0.1:0']);
  const findUrl = () => /http:\/\/127\.0\.0\.1:\d+/.exec(output())?.[0];
  try {
    await until(() => findUrl() ?? child.exitCode !== null, { what: 'the demo starts', timeoutMs: 300_000 });
    expect(child.exitCode, output()).toBeNull();
    await expectPagesWithFiles((path) => fetchText(findUrl() + path));
  } finally {
    child.kill('SIGTERM');
  }
  expect(await ended).toMatchObject({ code: 0 });
}
