import { expect } from 'vitest';
import type { ReportResponse } from '../../../src/http/responses/report.ts';
import { startProgram } from '../../cli/program.ts';
import { until } from '../../support/labs/lab.ts';
import { expectPagesWithFiles, fetchText } from '../../support/page-files.ts';

/** Runs the demo of an installed program, and requests its pages and its simulated past. */
export async function expectDemoPages(program: string): Promise<void> {
  const { child, ended, output } = startProgram(program, ['demo', '--listen', '127.0.0.1:0']);
  const findUrl = () => /http:\/\/127\.0\.0\.1:\d+/.exec(output())?.[0];
  try {
    await until(() => findUrl() ?? child.exitCode !== null, { what: 'the demo starts', timeoutMs: 300_000 });
    expect(child.exitCode, output()).toBeNull();
    await expectPagesWithFiles((path) => fetchText(findUrl() + path));
    const report = (await (await fetch(`${findUrl()}/api/report`)).json()) as ReportResponse;
    expect(report.uptime.find(({ name }) => name === 'games/minecraft')?.downMs).toBeGreaterThanOrEqual(885_000);
    expect(report.outages.map(({ text }) => text)).toContain('langara is powered off');
  } finally {
    child.kill('SIGTERM');
  }
  expect(await ended).toMatchObject({ code: 0 });
}
