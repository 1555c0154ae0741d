import { testDeliveredTimes } from '../../alerts/delivered-times.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testDeliveredTimes('alertmanager'));
