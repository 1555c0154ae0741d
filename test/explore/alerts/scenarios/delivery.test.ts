import { describeLab } from '../../../support/labs/lab.ts';
import { testDelivery } from '../../../system/alerts/scenarios/delivery.ts';

describeLab('newest alertmanager', () => testDelivery('newest alertmanager'));
