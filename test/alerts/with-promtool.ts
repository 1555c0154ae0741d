import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { AlertLab } from '../support/labs/needs.ts';
import { runPromtool } from '../support/labs/prometheus.ts';
import { temporaryFile } from '../support/temporary.ts';
import { alertsFolder, listShipped } from './shipped.ts';

const ruleFiles = listShipped('rules', '.yml').map((file) => `${alertsFolder}rules/${file}`);

/** Runs the text of a test file for promtool. */
export async function expectCasesToPass(text: string): Promise<void> {
  const path = temporaryFile('cases.yml');
  writeFileSync(path, text);
  expect(await runPromtool(['test', 'rules', path])).toContain('SUCCESS');
}

/** Tests the shipped configuration of Prometheus and its rules with promtool of this release. */
export function testPrometheusFiles(lab: AlertLab): void {
  const promtool = (...args: readonly string[]) => runPromtool(args, lab);

  test('prints the release of promtool', async () => {
    const version = await promtool('--version');
    process.stdout.write(`${version.split('\n')[0]}\n`);
    expect(version).toMatch(/, version \d+\.\d+/);
  });

  test('Prometheus accepts its configuration with all rules', async () => {
    expect(await promtool('check', 'config', `${alertsFolder}prometheus.yml`)).toContain(
      `${ruleFiles.length - 1} rule files found`,
    );
  });

  test('promtool finds no duplicate or suspicious rules', async () => {
    const output = await promtool('check', 'rules', '--lint=all', '--lint-fatal', ...ruleFiles);
    expect(output.match(/SUCCESS/g)).toHaveLength(ruleFiles.length);
  });

  test.each(listShipped('tests', '.yml'))('the tests of promtool pass for %s', async (file) => {
    expect(await promtool('test', 'rules', `${alertsFolder}tests/${file}`)).toContain('SUCCESS');
  });
}
