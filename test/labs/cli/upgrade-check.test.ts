import { testUpgradeCheck } from '../../cli/upgrade-check-with-daemons.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testUpgradeCheck('alertmanager'));
