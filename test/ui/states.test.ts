import { expect, test } from 'vitest';
import { storageLosses } from '../../src/model/redundancy/survival/storage.ts';
import { viewOf } from '../insights/targets.ts';
import { ceph, health, host, instance, lxd, names, osd, pool } from '../preflight/asking.ts';
import { renderAt, rowsOf, textOf } from './render.ts';

const statesIn = (html: string, table: string) => rowsOf(html, table).map(([, state]) => state);

test('a fault of the VLAN bond0.50 does not mark bond0', () => {
  const links = ['bond0', 'bond0.50'].map((device) => ({
    member: 'a',
    device,
    role: 'wan',
    ports: [],
    up: device === 'bond0',
  }));
  const html = renderAt('/servers/a', { lxd: lxd({ hosts: [host('a', { links })] }) });
  expect(html.match(/class="state \w+">(up|down)</g)).toEqual(['class="state ok">up<', 'class="state broken">down<']);
});

const classes = ['hdd', 'ssd'];
const withStorage = (check: string, hdd: { readonly usedBytes?: number; readonly usedQuota?: number }) => ({
  lxd: lxd({
    pools: classes.map((name) => ({ name, driver: 'ceph', shared: true })),
    instances: [
      ...classes.map((name) => instance(name, 'a', { pools: [name] })),
      instance('unused', 'a', { pools: ['hdd'], state: 'stopped', lastPowerRunning: false }),
    ],
  }),
  ceph: ceph({
    osds: [...names, ...names].map((on, id) =>
      osd(id, on, { deviceClass: classes[id % 2], sizeBytes: 100, ...(id === 0 && hdd) }),
    ),
    pools: [pool({ name: 'hdd', deviceClass: 'hdd', ...hdd }), pool({ name: 'ssd' })],
    ...health({ checks: [{ name: check, level: 'warn' }] }),
  }),
});
const fullOsd = withStorage('OSD_FULL', { usedBytes: 96 });

test.each([
  ['a full OSD', fullOsd],
  ['a quota', withStorage('POOL_FULL', { usedQuota: 1 })],
])('%s breaks its pools and their running instances, and no others', (_, observed) => {
  const storage = renderAt('/storage', observed);
  expect(statesIn(storage, 'Ceph pools')).toEqual(['broken', 'active']);
  expect(statesIn(storage, 'Storage pools')[0]).toBe('broken');
  expect(statesIn(renderAt('/instances', observed), 'Instances')).toEqual(['cut off', 'running', 'stopped']);
  for (const url of ['/pools/hdd', '/ceph-pools/hdd', '/instances', '/instances/p/hdd'])
    expect(textOf(renderAt(url, observed))).toMatch(/Faults.*Ceph refuses writes/);
});

test('a fault that two checks report has one line', () => {
  expect(textOf(renderAt('/osds/0', fullOsd)).match(/96 % full/g)).toHaveLength(1);
});

test('a lack of servers is not described as a lack of space', () => {
  const osds = names.map((on, id) => osd(id, on, { sizeBytes: 100, usedBytes: 1 }));
  const impact = { rows: [], osds: [], losses: storageLosses(viewOf({ ceph: ceph({ osds }) }), 0.85) };
  expect(textOf(renderAt('/monitoring', {}, { impact }))).toContain(
    'without a: a copy stays missing (ssd), because 3 copies need 3 servers',
  );
});
