import { test } from 'vitest';
import { stringify } from 'yaml';
import { withTexts } from '../../alerts/alert-texts.ts';
import { listShipped, readTestFile } from '../../alerts/shipped.ts';
import { testAlertmanagerFiles } from '../../alerts/with-amtool.ts';
import { expectCasesToPass, testPrometheusFiles } from '../../alerts/with-promtool.ts';
import { casesOfFindings } from '../../labs/alerts/finding-cases.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('newest alertmanager', () => {
  testPrometheusFiles('newest alertmanager');
  testAlertmanagerFiles('newest alertmanager');

  test.each(casesOfFindings)('the alerts of findings keep their labels and delays: $tests.0.name', (file) =>
    expectCasesToPass(stringify(file), 'newest alertmanager'),
  );

  test.each(listShipped('tests', '.yml'))(
    'the texts of %s are the same as with the Prometheus of Debian 12',
    async (file) => expectCasesToPass(stringify(await withTexts(readTestFile(file))), 'newest alertmanager'),
  );
});
