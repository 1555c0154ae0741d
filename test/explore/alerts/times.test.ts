import { testDeliveredTimes } from '../../alerts/delivered-times.ts';
import { testMessageTimes } from '../../alerts/message-times.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('newest alertmanager', () => {
  testMessageTimes('newest alertmanager');
  testDeliveredTimes('newest alertmanager');
});
