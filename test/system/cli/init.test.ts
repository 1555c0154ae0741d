import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse } from 'yaml';
import { runInit } from '../../cli/init/run-init.ts';
import { rackwatch } from '../../cli/program.ts';
import { lxdAccess, query, startFrrLxd, stopFrrLxd } from '../../support/labs/frr-lxd.ts';
import { describeLab } from '../../support/labs/lab.ts';

describeLab(['frr', 'lxd'], () => {
  let endpoint: string;

  beforeAll(async () => {
    endpoint = await startFrrLxd();
  });
  afterAll(() => stopFrrLxd());

  test('discovers a real LXD and the router in a container, and writes a working file', async () => {
    const { certificate, key_file } = lxdAccess(endpoint, 'client');
    const {
      file,
      output: stdout,
      text,
    } = await runInit({ endpoint, certificate, key: key_file, router: ['infra/frrlab-r1'] });
    const { environment } = await query<{ environment: { certificate_fingerprint: string; server_version: string } }>(
      '/1.0',
    );
    expect(stdout).toContain(environment.server_version);
    expect(stdout).toContain('frrlab-r1');
    expect(parse(text).sources.lxd).toMatchObject({
      endpoints: [endpoint],
      server_fingerprint: environment.certificate_fingerprint,
    });
    expect(text).toContain('instance: frrlab-r1');
    const dump = await rackwatch('dump', '--config', file);
    expect([dump.code, dump.stderr]).toEqual([0, '']);
  });
});
