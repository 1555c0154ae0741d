import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fillDisk, startHost, systemDisk } from '../../support/labs/host.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { clusterMembers, killServer, lxdSource, socket, startCluster, stopCluster } from '../../support/labs/lxd.ts';
import { startRackwatch } from '../../support/labs/rackwatch.ts';

describeLab(['lxd', 'hosts'], () => {
  test('a full disk explains the member whose database it holds', { timeout: 900_000 }, async () => {
    const host = await startHost();
    onTestFinished(host.stop);
    onTestFinished(async () => void (await stopCluster()), 300_000);
    await startCluster();
    await killServer('m3');
    const database = join(dirname(socket('m3')), 'database');
    await run('sh', ['-c', 'mv "$0" "$1" && ln -s "$1" "$0"', database, join(systemDisk, 'database')]);
    await startCluster();
    const rackwatch = await startRackwatch({
      sources: { lxd: lxdSource(clusterMembers), node: { targets: [{ member: 'm3', url: host.url }] } },
    });
    onTestFinished(async () => void (await rackwatch.stop()));
    const readFindings = async () => {
      await rackwatch.scrape();
      return (await rackwatch.verdict()).parts.flatMap(({ findings }) => findings);
    };
    await until(async () => (await readFindings()).every(({ thing }) => thing !== 'server.m3'), { what: 'm3 is back' });

    const findOffline = async () => {
      await fillDisk();
      return (await readFindings()).find(({ check }) => check === 'MemberOffline');
    };
    const offline = await until(findOffline, { what: 'm3 is offline', timeoutMs: 180_000 });
    expect(offline.cause).toEqual({ check: 'HostDiskNearlyFull', thing: 'disk.m3./var' });
    expect((await rackwatch.verdict()).sentence).toMatch(/m3's system disk \(\S+\) is 100 % full/);
  });
});
