import { afterAll, beforeAll } from 'vitest';
import { describeLab } from '../../support/labs/lab.ts';
import { startSingle, stopSingle } from '../../support/labs/lxd.ts';
import { testSiteOutages } from '../../support/labs/site-outages.ts';

describeLab(['lxd', 'nginx', 'promtool'], () => {
  beforeAll(async () => void (await startSingle()));
  afterAll(async () => void (await stopSingle()));
  testSiteOutages('lxd');
});
