import { test } from 'vitest';
import { expectCasesToPass } from '../../alerts/with-promtool.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { endedClusters } from './ended-clusters.ts';
import { failedSupplies } from './failed-supplies.ts';
import { silentBmc } from './silent-bmc.ts';

describeLab('promtool', () => {
  test.each([
    ['dashboards list removed clusters for an hour, and dark ones while they are scraped', endedClusters],
    ['dashboards count unplugged power supplies as failed', failedSupplies],
    ['dashboards do not show a silent BMC as healthy', silentBmc],
  ])('%s', (_, write) => expectCasesToPass(write()));
});
