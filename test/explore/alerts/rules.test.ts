import { testAlertmanagerFiles } from '../../alerts/with-amtool.ts';
import { testPrometheusFiles } from '../../alerts/with-promtool.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('newest alertmanager', () => {
  testPrometheusFiles('newest alertmanager');
  testAlertmanagerFiles('newest alertmanager');
});
