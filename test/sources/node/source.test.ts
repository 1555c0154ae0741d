import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import { factsView } from '../../../src/engine/insight.ts';
import { listDrives } from '../../../src/model/hardware/drives/drives.ts';
import { nodesByMember } from '../../../src/model/members/hosts.ts';
import { decodeHost } from '../../../src/protocols/node-exporter/decode.ts';
import { lxd } from '../../../src/sources/lxd/index.ts';
import { node } from '../../../src/sources/node/index.ts';
import { Usage } from '../../../src/usage/usage.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { start } from '../../verdict/assessing.ts';
import { collectOnce } from '../lxd/collect.ts';
import { cluster, serveLxd } from '../lxd/fake-cluster.ts';
import { openSource } from '../open-source.ts';
import { pageOf, smartmon } from './smart-host.ts';

const recorded = (release: string) =>
  readFileSync(new URL(`../../fixtures/node-exporter/${release}.txt`, import.meta.url), 'utf8');
const page = recorded('1.13.1');
const decode = (text: string) => decodeHost(Buffer.from(text));

/** Returns a function that reads a page from the node_exporter of m1, which requires a login. */
async function openNode() {
  let body = '';
  const server = createServer(({ headers, url }, response) => {
    const isAllowed = url === '/metrics' && headers.authorization === `Basic ${btoa('ann:hunter2')}`;
    response.writeHead(isAllowed ? 200 : 401).end(body);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://ann:hunter2@127.0.0.1:${(server.address() as AddressInfo).port}`;
  const source = openSource(node, { targets: [{ member: 'm1', url }] });
  onTestFinished(async () => {
    await source.close();
    server.close();
  });
  return (text: string) => {
    body = text;
    return source.scrape();
  };
}

async function openRelay() {
  const path = '/1.0/metrics?target=m1';
  const answers = { ...cluster, [path]: '' };
  const http = await serveLxd(answers);
  const source = openSource(lxd, { endpoints: [http.endpoint] });
  onTestFinished(() => source.close().then(http.close));
  return (text: string) => {
    answers[path] =
      `# TYPE lxd_procs_total gauge\nlxd_procs_total{name="c",project="default",type="container"} 1\n${text}`;
    return source.scrape();
  };
}

test.each([
  ['1.5.0', false],
  ['1.13.1', true],
])('node_exporter %s reports an ext4 after an error as read-only: %s', (release, isReadOnly) => {
  expect(decode(recorded(release))).toMatchObject({
    hostCpu: { cpus: 2 },
    hostFilesystems: [
      { mountpoint: '/var/log', sizeBytes: 57_381_888, availableBytes: 52_671_488, inodes: 16_384, isReadOnly },
      { mountpoint: '/', isReadOnly: false },
    ],
    missesExt4Errors: !isReadOnly,
  });
});

test.each([
  ['6.8.0-51-generic', true],
  ['6.12.48+deb13-amd64', true],
  ['6.15.0', false],
  ['7.0.1', false],
])('Linux %s may hide such an error: %s', (release, expected) => {
  expect(
    decode(`${page}# TYPE node_uname_info gauge\nnode_uname_info{release="${release}"} 1\n`).missesExt4Errors,
  ).toBe(expected);
});

test.each(['/var/lib/incus/storage-pools/local/containers/c1', '/var/lib/docker/zfs/graph/1', '/tank/.zfs/snapshot/a'])(
  'ignores the mount %s',
  (mountpoint) =>
    expect(decode(page.replaceAll('/var/log', mountpoint)).hostFilesystems).toMatchObject([{ mountpoint: '/' }]),
);

test('line ends make no difference, and a cut page gives no invalid number', () => {
  expect(decode(page.replaceAll('\n', '\r\n'))).toEqual(decode(page));
  for (let end = 0; end < page.length; end += 7)
    expect(JSON.stringify(decode(page.slice(0, end)))).not.toContain('null');
});

test('exports nothing, and refuses the page of another exporter', async () => {
  const read = await openNode();
  expect(await read(page)).toMatchObject({ text: '', failures: {} });
  expect((await read('# TYPE nsd_queries_total counter\n')).failures).toEqual({
    'm1/hosts': { code: 'protocol', message: 'not the metrics of node_exporter' },
  });
});

describe('a disk that has failed its self-assessment', () => {
  const disks = pageOf(smartmon('sda', 'WS21GOOD'), smartmon('sdb', 'WS21BAD7', { device_smart_healthy: 0 }));
  const text = page + disks.replaceAll('NOW', String(Math.floor(Date.now() / 1000)));

  test('degrades a server without a BMC', async () => {
    const { views } = await (await openNode())(text);
    const { verdict } = start().update(views, Date.now());
    expect(verdict.state).toBe('degraded');
    expect(findingsOf(verdict).filter(({ part }) => part === 'hardware')).toMatchObject([
      { check: 'DriveFailing', text: 'drive WS21BAD7 of m1 is failing: failed SMART self-assessment' },
    ]);
  });

  test('is ignored in the metrics of LXD or Incus, into which a guest can inject lines', async () => {
    const { views } = await (await openRelay())(text);
    expect(listDrives(factsView(views)).filter(({ smart }) => smart)).toEqual([]);
  });
});

describe.each([
  ['node_exporter', openNode],
  ['a server that relays it', openRelay],
])('from %s', (_, open) => {
  const unmounted = page.replaceAll(/.*"\/var\/log".*\n/g, '');
  test.each([
    [
      'a failed collector',
      page.replaceAll(/.*node_filesystem.*\n/g, '').replace('"filesystem"} 1', '"filesystem"} 0'),
      2,
    ],
    [
      'a hanging mount',
      unmounted.replace('device_error gauge\n', '$&node_filesystem_device_error{mountpoint="/var/log"} 1\n'),
      2,
    ],
    ['a missing page', '', 2],
    ['an unmount', unmounted, 1],
  ])('the file systems after %s', async (_what, next, count) => {
    const read = await open();
    await read(page);
    const host = nodesByMember(factsView((await read(next)).views)).get('m1');
    expect(host?.facts.hostFilesystems).toHaveLength(count);
    const isOld = !host?.up || host.oldLists?.includes('hostFilesystems');
    expect(isOld).toBe(count === 2);
  });
});

test('the usage is that of the whole host, and the instances do not stand in for a silent node_exporter', async () => {
  const read = await openNode();
  const usage = new Usage();
  const record = async (text: string, nowMs: number) =>
    usage.record([...(await read(text)).views, ...(await collectOnce(cluster)).views], nowMs);
  await record(page, 1e6);
  // In a minute, one CPU was busy, and the other one half of the time.
  await record(
    page.replace('12641.63', '12701.63').replace('12672.72', '12702.72').replace('27894.92', '27924.92'),
    1e6 + 60_000,
  );
  expect(usage.now('serverCpu', 'm1')).toBeCloseTo(0.75);
  expect(usage.now('serverMemory', 'm1')).toBe(25_273_536_512 - 23_028_477_952);
  expect(usage.now('serverLoad', 'm1')).toBe(9.67);
  expect(usage.now('filesystemUsed', 'm1/var/log')).toBe(57_381_888 - 52_671_488);
  await record('', 1e6 + 120_000);
  expect([usage.now('serverCpu', 'm1'), usage.now('filesystemUsed', 'm1/var/log')]).toEqual([undefined, undefined]);
  expect(usage.now('serverMemory', 'm1')).toBeGreaterThan(0);
});
