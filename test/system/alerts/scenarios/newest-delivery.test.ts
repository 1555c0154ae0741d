import { describeLab } from '../../../support/labs/lab.ts';
import { testDelivery } from './delivery.ts';

describeLab('newest alertmanager', () => testDelivery('newest alertmanager'));
