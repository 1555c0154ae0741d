import { afterAll, beforeAll } from 'vitest';
import { startWatchedOvn, testFaults } from '../../sources/ovn/on-releases/faults.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { stopOvn, useOvn } from '../../support/labs/ovn.ts';
import type { Rackwatch } from '../../support/labs/rackwatch.ts';

describeLab(['ovn', 'ovn25'], () => {
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    rackwatch = await startWatchedOvn('25.03', ['lxd-net2']);
  });
  afterAll(async () => {
    await rackwatch?.stop();
    await stopOvn();
    useOvn('23.03');
  });

  testFaults('25.03', () => rackwatch);
});
