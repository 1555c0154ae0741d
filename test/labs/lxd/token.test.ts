import { afterAll, beforeAll } from 'vitest';
import { testTokens } from '../../cli/init/with-server.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { lxc, startSingle, stopSingle } from '../../support/labs/lxd.ts';

describeLab('lxd', () => {
  beforeAll(startSingle);
  afterAll(stopSingle);

  testTokens('lxd', (...args) => lxc('s1', ...args));
});
