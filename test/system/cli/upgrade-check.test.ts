import { testUpgradeCheck } from '../../cli/upgrade-check-with-daemons.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('newest alertmanager', () => testUpgradeCheck('newest alertmanager'));
