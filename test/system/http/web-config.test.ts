import { testWebConfigs } from '../../http/web-config-with-promtool.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('newest alertmanager', () => testWebConfigs('newest alertmanager'));
