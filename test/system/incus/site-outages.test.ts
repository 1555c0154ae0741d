import { afterAll, beforeAll, describe } from 'vitest';
import { incusLab } from '../../support/labs/incus.ts';
import { testInternetOutages } from '../../support/labs/internet-outages.ts';
import { describeLab, script } from '../../support/labs/lab.ts';
import { testSiteOutages } from '../../support/labs/site-outages.ts';

describeLab(['incus7', 'nginx', 'promtool'], () => {
  beforeAll(async () => void (await script('newer/incus', 'up.sh', { args: ['7', 'single'], timeoutMs: 300_000 })));
  afterAll(async () => void (await incusLab('7').stop()));
  describe('a site', () => testSiteOutages('7'));
  describe('the way to the internet', () => testInternetOutages('7'));
});
