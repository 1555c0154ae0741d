import { testMessageTimes } from '../../alerts/message-times.ts';
import { testAlertmanagerFiles } from '../../alerts/with-amtool.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => {
  testAlertmanagerFiles('alertmanager');
  testMessageTimes('alertmanager');
});
