import { expect, test } from 'vitest';
import type { Pool } from '../../../src/protocols/ceph/manager/pools.ts';
import { cephConfig } from '../../../src/sources/ceph/config.ts';
import { knownLayout, resolveLayout } from '../../../src/sources/ceph/pool-layout.ts';

const replicas = (size: number) => ({ kind: 'replicated', size }) as const;
const erasure = (data: number, coding: number) => ({ kind: 'erasure', data, coding }) as const;

const managers = ['http://10.0.0.11:9283'];
const layoutOf = (redundancy: Pool['redundancy'], config: object = {}) =>
  resolveLayout({ name: 'ssd', redundancy } as Pool, cephConfig.parse({ managers, ...config }));

const unknown = {
  size: undefined,
  minSize: undefined,
  rule: undefined,
  deviceClass: undefined,
  failureDomain: undefined,
};

test.each([
  [undefined, unknown],
  [replicas(1), { ...unknown, size: 1, minSize: 1 }],
  [replicas(2), { ...unknown, size: 2, minSize: 1 }],
  [replicas(3), { ...unknown, size: 3, minSize: 2 }],
  [replicas(4), { ...unknown, size: 4, minSize: 2 }],
  [replicas(5), { ...unknown, size: 5, minSize: 3 }],
  [erasure(2, 1), { ...unknown, size: 3, minSize: 2 }],
  [erasure(4, 2), { ...unknown, size: 6, minSize: 5 }],
])('the redundancy %j determines size and min_size without data from monitors', (redundancy, layout) => {
  expect(layoutOf(redundancy)).toEqual(layout);
});

const settings = { size: 4, min_size: 3, rule: 'fast', device_class: 'ssd', failure_domain: 'rack' };
const configuredLayout = { size: 4, minSize: 3, rule: 'fast', deviceClass: 'ssd', failureDomain: 'rack' };

test.each([
  ['the configuration of a pool takes precedence over the manager', { pools: { ssd: settings } }, configuredLayout],
  [
    'the configuration of a pool takes precedence over the defaults',
    { pools: { ssd: settings }, pool_defaults: { size: 9, min_size: 9 } },
    configuredLayout,
  ],
  ['the manager takes precedence over the default size', { pool_defaults: settings }, { ...configuredLayout, size: 3 }],
  [
    'a configured size has its own default of min_size',
    { pools: { ssd: { size: 5 } } },
    { ...unknown, size: 5, minSize: 3 },
  ],
  [
    'the configuration of another pool does not apply',
    { pools: { hdd: settings } },
    { ...unknown, size: 3, minSize: 2 },
  ],
])('%s', (_, config, layout) => {
  expect(layoutOf(replicas(3), config)).toEqual(layout);
});

test('defaults apply if the manager does not report the size', () => {
  expect(layoutOf(undefined, { pool_defaults: { size: 2, failure_domain: 'host' } })).toEqual({
    ...unknown,
    size: 2,
    minSize: 1,
    failureDomain: 'host',
  });
});

test.each([
  ['nothing is assumed', replicas(3), {}, undefined],
  ['a default counts', replicas(3), { pool_defaults: { min_size: 2 } }, 2],
  [
    'the entry of the pool comes first',
    replicas(3),
    { pool_defaults: { min_size: 2 }, pools: { ssd: { min_size: 3 } } },
    3,
  ],
  ['a default for replicas does not fit chunks', erasure(4, 2), { pool_defaults: { min_size: 2 } }, undefined],
])('the known min_size: %s', (_, redundancy, config, minSize) => {
  const pool = { name: 'ssd', redundancy } as Pool;
  expect(knownLayout(pool, cephConfig.parse({ managers, ...config })).minSize).toBe(minSize);
});

test('in the known layout, the monitors have precedence over the configuration', () => {
  const config = cephConfig.parse({ managers, pools: { ssd: { size: 4, min_size: 1, failure_domain: 'host' } } });
  const reported = { size: 3, minSize: 3, rule: 'by-osd', deviceClass: 'ssd', failureDomain: 'osd' };
  expect(knownLayout({ name: 'ssd', redundancy: replicas(3) } as Pool, config, reported)).toEqual(reported);
});
