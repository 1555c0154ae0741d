import { testAlertmanagerFiles } from '../../alerts/with-amtool.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testAlertmanagerFiles('alertmanager'));
