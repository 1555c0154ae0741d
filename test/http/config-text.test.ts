import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { App } from '../../src/app.ts';
import { configSchema } from '../../src/config/schema.ts';
import { renderConfig } from '../../src/http/config-text.ts';
import { sources } from '../../src/sources/index.ts';

test('durations have units, and other numbers have none', () => {
  const schema = configSchema(sources);
  const ceph = { managers: ['http://127.0.0.1:9283'], min_age: '0s', timeout: '1500ms', frozen_after: '1h30m' };
  const config = schema.parse({ sources: { ceph: { ...ceph, max_series: 60_000 } } });
  expect(parse(renderConfig({ config, configSchema: schema } as App))).toMatchObject({
    scrape_timeout: '10s',
    read_interval: '15s',
    sources: {
      ceph: { min_age: '0s', timeout: '1500ms', frozen_after: '1h30m', stale_after: '3m', max_series: 60_000 },
    },
  });
});
