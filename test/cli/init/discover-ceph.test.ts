import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { discoverCeph } from '../../../src/cli/init/discover-ceph.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { startFakeManager } from '../../support/fakes/ceph-manager.ts';

test('finds standby managers that refuse connections, as those of 20.2.4', async () => {
  const body = readFileSync(new URL('../../sources/ceph/fixtures/20.2.4/manager.prom', import.meta.url), 'utf8');
  const { close, url } = await startFakeManager({ kind: 'active', body });
  onTestFinished(close);
  const port = Number(new URL(url).port);
  const members = ['abydos', 'langara', 'orilla', 'quern'].map((name, i) => ({ name, host: `127.0.0.${i + 1}` }));
  const { managers } = await discoverCeph(members, generousTimeout(), port);
  expect(managers).toEqual([`http://127.0.0.1:${port}`, `http://127.0.0.2:${port}`]);
});
