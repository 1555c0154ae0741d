import { describe } from 'vitest';
import { startTrustStore } from '../../../cli/init/fake-trust-store.ts';
import { testReadOnlyKey, testScriptlet } from '../../../cli/init/read-only-key.ts';

describe('LXD 5.21', () => testReadOnlyKey(() => startTrustStore('lxd 5.21')));

describe('Incus 7.0', () => {
  testReadOnlyKey(() => startTrustStore('incus 7.0'));
  testScriptlet(() => startTrustStore('incus 7.0'));
});
