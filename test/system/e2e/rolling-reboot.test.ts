import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { killDaemon } from '../../support/labs/ceph.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import {
  bootIdOf,
  rackwatchConfig,
  runOutside,
  servers,
  startClients,
  startServers,
  stopServers,
} from '../../support/labs/reboot.ts';
import { slowdown } from '../../support/labs/slowdown.ts';

vi.setConfig({ testTimeout: 1_800_000 * slowdown });

const page = readFileSync(new URL('../../../docs/guides/rolling-reboot.md', import.meta.url), 'utf8');
const [documented] = /^rackwatch-reboot abydos .*/m.exec(page) ?? [];
const loop = `bin/${documented}`;

describeLab(['lxd', 'ceph', 'ovn', 'ovn25', 'frr', 'reboot'], () => {
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    await startServers();
    rackwatch = await startRackwatch(rackwatchConfig());
  }, 600_000 * slowdown);

  afterAll(async () => {
    await rackwatch?.stop();
    await stopServers();
  }, 300_000);

  test('the loop of the documentation reboots all servers, and their clients keep working', async () => {
    const bootIds = servers.map(bootIdOf);
    const stopClients = startClients();
    const run = runOutside(loop, rackwatch.url);
    const status = await run.ended;
    const losses = await stopClients();
    expect(status, run.output()).toBe(0);
    for (const [index, server] of servers.entries()) expect(bootIdOf(server)).not.toBe(bootIds[index]);
    for (const [service, { longestMs, lost, requests }] of Object.entries(losses)) {
      process.stdout.write(`| ${service} | ${requests} | ${lost} | ${(longestMs / 1000).toFixed(1)} s |\n`);
      expect(lost, service).toBeLessThan(requests / 10);
    }
  });

  test('the loop stops before the next server if another fault occurs', async () => {
    const [first, ...otherServers] = servers;
    const bootIds = otherServers.map(bootIdOf);
    // The limit also applies to the evacuation and the restore, which take half a minute beside other labs.
    const run = runOutside(loop, rackwatch.url, `${Math.round(120 * slowdown)}s`);
    await until(() => bootIdOf(first) === undefined, { what: `${first} is off`, timeoutMs: 300_000 });
    await killDaemon('mon.c', 'SIGTERM');
    expect(await run.ended, run.output()).toBe(1);
    const findings = (await rackwatch.verdict()).parts.flatMap((part) => part.findings);
    expect(run.output()).toContain(findings.find(({ key }) => key === 'CephMonitorDown mon.c')?.text);
    expect(otherServers.map(bootIdOf)).toEqual(bootIds);
  });
});
