import { testDelivery } from '../../delivery/with-daemons.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testDelivery('alertmanager'));
