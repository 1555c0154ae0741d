import { testModelOfAlertmanager } from '../../../alerts/messages/real-alertmanager.ts';
import { describeLab } from '../../../support/labs/lab.ts';

describeLab('newest alertmanager', () => testModelOfAlertmanager('newest alertmanager'));
