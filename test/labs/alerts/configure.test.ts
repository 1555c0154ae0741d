import { testConfiguredFiles } from '../../cli/configure/with-alertmanager.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testConfiguredFiles('alertmanager'));
