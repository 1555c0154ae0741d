import { afterAll, beforeAll, vi } from 'vitest';
import { testReadOnlyCluster } from '../../cli/init/read-only-cluster.ts';
import { testTokens } from '../../cli/init/with-server.ts';
import { incusLab } from '../../support/labs/incus.ts';
import { describeLab } from '../../support/labs/lab.ts';

vi.setConfig({ testTimeout: 600_000 });

describeLab('incus75', () => {
  const lab = incusLab('75');
  beforeAll(lab.start, 400_000);
  afterAll(lab.stop);

  testTokens('incus', (...args) => lab.incus('m2', ...args));
  testReadOnlyCluster('75');
});
