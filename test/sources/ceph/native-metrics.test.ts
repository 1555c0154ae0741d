import { expect, test } from 'vitest';
import { watchDemo } from '../../support/scenarios/watched-demo.ts';

async function readDemo(settings: object) {
  const demo = await watchDemo({ only: ['ceph'], keysOf: () => settings });
  try {
    const lines = (await demo.scrape()).split('\n');
    const series = lines.filter((line) => /^\w/.test(line)).map((line) => line.replace(/ \S+$/, ''));
    return {
      native: series.filter((name) => name.startsWith('ceph_')),
      families: new Set(series.filter((name) => name.startsWith('rackwatch_')).map((name) => name.split('{')[0])),
      notVerified: demo.app.verdict().notVerified,
    };
  } finally {
    await demo.close();
  }
}

test("Ceph's native metrics are only exported on request, and nothing else depends on them", async () => {
  const byDefault = await readDemo({});
  const onRequest = await readDemo({ collectors: { families: true } });
  expect(byDefault.native).toEqual([]);
  expect(onRequest.native).toContain('ceph_health_status');
  expect(byDefault.families).toEqual(onRequest.families);
  expect(byDefault.notVerified).toEqual(onRequest.notVerified);
});
