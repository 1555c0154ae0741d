import { afterAll, beforeAll, describe } from 'vitest';
import { testInternetOutages } from '../../support/labs/internet-outages.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { startSingle, stopSingle } from '../../support/labs/lxd.ts';
import { testSiteOutages } from '../../support/labs/site-outages.ts';

describeLab(['lxd', 'nginx', 'promtool'], () => {
  beforeAll(async () => void (await startSingle()));
  afterAll(async () => void (await stopSingle()));
  describe('a site', () => testSiteOutages('lxd'));
  describe('the way to the internet', () => testInternetOutages('lxd'));
});
