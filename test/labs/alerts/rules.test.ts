import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { withTexts } from '../../alerts/alert-texts.ts';
import { readTestFile } from '../../alerts/shipped.ts';
import { expectCasesToPass, testPrometheusFiles } from '../../alerts/with-promtool.ts';
import { rackwatch } from '../../cli/program.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { runPromtool } from '../../support/labs/prometheus.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { changes, installations } from './installations.ts';
import { smallClusters } from './small-clusters.ts';

describeLab('promtool', () => {
  testPrometheusFiles('alertmanager');

  test.each(['lxd.yml', 'days.yml'])('the tests for LXD also pass for Incus: %s', async (file) => {
    const text = stringify(await withTexts(readTestFile(file))).replaceAll('series: lxd_', 'series: incus_');
    expect(text).toContain('- series: incus_');
    await expectCasesToPass(text);
  });

  test.each([
    ['thresholds fit small clusters', smallClusters],
    ['alerts work with other labels, jobs and histories than those of the shipped files', installations],
    ['repairs and intended changes cause no false alerts', changes],
  ])('%s', (_, write) => expectCasesToPass(write()));

  test('promtool accepts the rules that rackwatch prints with another cluster label', async () => {
    const { stdout } = await rackwatch('rules', '--cluster-label', 'site');
    const path = temporaryFile('printed.yml');
    writeFileSync(path, stdout);
    expect(await runPromtool(['check', 'rules', '--lint=all', '--lint-fatal', path])).toContain('SUCCESS');
  });
});
