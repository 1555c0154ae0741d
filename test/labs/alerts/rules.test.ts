import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { testPrometheusFiles } from '../../alerts/with-promtool.ts';
import { runCommand } from '../../cli/run-command.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { runPromtool } from '../../support/labs/prometheus.ts';
import { temporaryFile } from '../../support/temporary.ts';

describeLab('promtool', () => {
  testPrometheusFiles('alertmanager');

  test('promtool accepts the rules that rackwatch prints with another cluster label', async () => {
    const { stdout } = await runCommand('rules', '--cluster-label', 'site');
    const path = temporaryFile('printed.yml');
    writeFileSync(path, stdout);
    expect(await runPromtool(['check', 'rules', '--lint=all', '--lint-fatal', path])).toContain('SUCCESS');
  });
});
