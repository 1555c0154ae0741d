import { afterAll, beforeAll } from 'vitest';
import { testTokens } from '../../cli/init/with-server.ts';
import { incusLab } from '../../support/labs/incus.ts';
import { describeLab } from '../../support/labs/lab.ts';

for (const release of ['6', '75'] as const)
  describeLab(`incus${release}`, () => {
    const lab = incusLab(release);
    beforeAll(lab.start, 400_000);
    afterAll(lab.stop);

    testTokens('incus', (...args) => lab.incus('m2', ...args), release === '75');
  });
