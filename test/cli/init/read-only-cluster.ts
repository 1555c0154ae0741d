import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { systemLookups } from '../../../src/cli/init/lookups.ts';
import { eventually } from '../../support/eventually.ts';
import { incusLab, type Release } from '../../support/labs/incus.ts';
import { doctor, startRackwatch } from '../../support/labs/rackwatch.ts';
import { addUnbound, inspect, type KeyLab, testReadOnlyKey, testScriptlet } from './read-only-key.ts';

/** Tests the read-only key of `init` on a running cluster of Incus 7. */
export function testReadOnlyCluster(release: Release): void {
  const cluster = incusLab(release);
  const lab: KeyLab = {
    server: 'incus',
    endpoints: [1, 2, 3].map((member) => `https://10.197.${release}.1${member}:8443`),
    socket: cluster.socket('m1'),
    admin: cluster.source('client'),
    restricted: cluster.source('restricted'),
    instances: { inDefault: `n${release}-a1`, inWeb: `n${release}-k2` },
    surroundings: { lookups: systemLookups },
    newToken: ({ name } = { name: 'rackwatch' }) => cluster.incus('m1', 'config', 'trust', 'add', name),
  };
  const { init, keyIn, listAllowed } = inspect(lab);
  const enrol = async (config?: string) =>
    init({ token: await lab.newToken(), 'read-only': true, ...(config && { config }) });

  testReadOnlyKey(() => lab);
  testScriptlet(() => lab);

  test('the key runs a program on another member, without the permission to view operations', async () => {
    const { config, file } = await enrol();
    const { certificate, endpoints, key_file, server_fingerprint } = config.sources.incus;
    const { inWeb } = lab.instances;
    addUnbound(file, { endpoints, certificate, key_file, server_fingerprint }, { name: inWeb });
    const program = String.raw`#!/bin/sh\necho total.num.queries=1\necho time.up=1`;
    await cluster.shell(
      'm1',
      `incus exec --project web ${inWeb} -- sh -ec 'cd /bin; [ -e timeout ] || ln -s busybox timeout; printf "${program}" >unbound-control; chmod +x unbound-control'`,
    );
    expect((await enrol(file)).output).toContain('The new key works for incus and unbound.');
  });

  test('what the scriptlet withholds is listed as not monitored, and only another refusal is a fault', async () => {
    const { folder } = await enrol();
    const source = { ...cluster.source(), certificate: join(folder, 'incus.crt'), key_file: join(folder, 'incus.key') };
    const config = { sources: { incus: { ...source, min_age: '0s', timeout: '30s' } } };
    const { code, report } = await doctor(config);
    expect([report.missing, code]).toEqual([[], 0]);
    expect(JSON.stringify(report.not_verified)).toMatch(/the data of warnings.*may_stop/);
    const rackwatch = await startRackwatch(config);
    onTestFinished(async () => void (await rackwatch.stop()));
    const listFailing = async () => {
      await rackwatch.scrape();
      const failures = JSON.stringify(await rackwatch.verdict()).match(/the collector \S+ failed/g);
      return failures?.join() ?? '';
    };
    const scriptlet = await cluster.incus('m1', 'config', 'get', 'authorization.scriptlet');
    const narrowed = scriptlet.replaceAll('"can_view_metrics","can_view_resources",', '');
    await cluster.incus('m1', 'config', 'set', `authorization.scriptlet=${narrowed}`);
    await eventually(async () => expect(await listFailing()).not.toBe(''), 2000);
    expect(await listFailing()).not.toContain('warnings');
  });

  test('a restarted member still refuses a write', async () => {
    const { folder } = await enrol();
    await cluster.kill('m3');
    await cluster.start();
    expect(await listAllowed(keyIn(folder))).toEqual([]);
  });
}
