import { cpus, totalmem } from 'node:os';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { systemLookups } from '../../../src/cli/init/lookups.ts';
import { formatValue } from '../../../src/usage/format.ts';
import { emptyDisk, fillDisk, setArray, setZpool, startHost, systemDisk } from '../../support/labs/host.ts';
import { describeLab, run } from '../../support/labs/lab.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { rowsOf, textOf } from '../../ui/render.ts';

describeLab('hosts', () => {
  let host: Awaited<ReturnType<typeof startHost>>;
  let rackwatch: Rackwatch;
  let config: object;
  beforeAll(async () => {
    host = await startHost();
    config = {
      sources: { node: { min_age: '0s', timeout: '1m', targets: [{ member: 'a', url: host.url }] } },
      expectations: { state_file: temporaryFile('state.json') },
    };
    rackwatch = await startRackwatch(config);
  });
  afterAll(async () => {
    await rackwatch?.stop();
    await host?.stop();
  });
  const sentence = () =>
    expect.poll(() => rackwatch.scrape().then(async () => (await rackwatch.verdict()).sentence), { timeout: 60_000 });

  test('init recognises it, and no other exporter', async () => {
    expect(await systemLookups.hasNodeExporter(host.url)).toBe(true);
    expect(await systemLookups.hasNodeExporter(rackwatch.url)).toBe(false);
  });

  test('the page has the values of the kernel and of df, and /metrics has none of them', async () => {
    await sentence().toMatch(/^All is well/);
    expect((await rackwatch.scrape()).text).not.toMatch(/^node_/m);
    const html = await (await fetch(`${rackwatch.url}/servers/a`)).text();
    const df = (await run('df', ['-B1', '--output=avail,size', systemDisk])).match(/\d{3,}/g) ?? [];
    expect(rowsOf(html, 'File systems')).toEqual([
      ['/var a', expect.any(String), ...df.map((bytes) => formatValue('bytes', Number(bytes)))],
    ]);
    expect(rowsOf(html, 'ZFS pools and RAID arrays')).toEqual([
      ['tank a', 'online'],
      ['md0 a', '2 of 2 disks'],
    ]);
    expect(textOf(html)).toMatch(new RegExp(`${cpus().length} CPUs?, ${textOf(formatValue('bytes', totalmem()))}`));
  });

  const useInodes = () => run('sh', ['-c', 'mkdir "$0/fill"; cd "$0/fill"; touch $(seq 1200) || true', systemDisk]);
  const repairZpool = () => setZpool('ONLINE');
  test.each([
    ["Degraded: a's system disk (/var) is 100 % full.", fillDisk, emptyDisk],
    ["Degraded: a's system disk (/var) has used 100 % of its inodes.", useInodes, emptyDisk],
    ['Degraded: the RAID array md0 of a lacks 1 of its 2 disks.', () => setArray(false), () => setArray(true)],
    ['Degraded: the ZFS pool tank of a is degraded.', () => setZpool('DEGRADED'), repairZpool],
    ['Broken: the ZFS pool tank of a is suspended.', () => setZpool('SUSPENDED'), repairZpool],
  ])('%s', async (expected, cause, repair) => {
    await cause();
    await sentence().toBe(expected);
    await repair();
    await sentence().toMatch(/^All is well/);
  });

  test('a disk that turns read-only while rackwatch is stopped is a fault, which outlasts node_exporter', async () => {
    await rackwatch.stop();
    await run('mount', ['-o', 'remount,ro', systemDisk]);
    rackwatch = await startRackwatch(config);
    await sentence().toBe("Degraded: a's system disk (/var) has become read-only.");
    await host.exporter.stop();
    const page = await rackwatch.scrapeUntil('it is down', (one) => one.value('rackwatch_target_up') === 0);
    expect(page.value('rackwatch_finding', { check: 'HostDiskReadOnly', state: 'degraded' })).toBe(1);
  });
});
