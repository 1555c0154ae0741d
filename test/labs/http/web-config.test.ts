import { testWebConfigs } from '../../http/web-config-with-promtool.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testWebConfigs('alertmanager'));
