import { afterAll, beforeAll } from 'vitest';
import { incusLab } from '../../support/labs/incus.ts';
import { describeLab, script } from '../../support/labs/lab.ts';
import { testOrdinaryWork } from '../../support/labs/ordinary-work.ts';

describeLab(['incus7', 'promtool'], () => {
  beforeAll(async () => void (await script('newer/incus', 'up.sh', { args: ['7', 'single'], timeoutMs: 300_000 })));
  afterAll(async () => void (await incusLab('7').stop()));
  testOrdinaryWork('7', { isReadOnly: true });
});
