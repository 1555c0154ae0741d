import { testConfiguredFiles } from '../../cli/configure/with-alertmanager.ts';
import { testLogins } from '../../cli/configure/with-logins.ts';
import { testMonitoringLogins } from '../../cli/configure/with-monitoring-logins.ts';
import { testProxy } from '../../cli/configure/with-proxy.ts';
import { testStockFiles } from '../../cli/configure/with-stock-files.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('alertmanager', () => testConfiguredFiles('alertmanager'));
describeLab('alertmanager', () => testStockFiles('alertmanager'));
describeLab('alertmanager', () => testLogins('alertmanager'));
describeLab('alertmanager', () => testMonitoringLogins('alertmanager'));
describeLab(['alertmanager', 'tinyproxy'], () => testProxy('alertmanager'));
