import { afterAll, beforeAll } from 'vitest';
import { testMissing } from '../../sources/frr/on-routers/missing.ts';
import { testSilentLosses } from '../../sources/frr/on-routers/silent-losses.ts';
import { startFrr, stopFrr } from '../../support/labs/frr.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab('frr107', () => {
  beforeAll(() => startFrr('107'), 400_000);
  afterAll(() => stopFrr('107'));
  testSilentLosses('107');
  testMissing('107');
});
