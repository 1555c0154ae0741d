import { expect, onTestFinished, test } from 'vitest';
import { App } from '../../src/app.ts';
import { withStoredSamples } from '../../src/cli/demo-drives.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { startDemoRack } from '../../src/demo/index.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { scrapeWithoutFailures } from './watch.ts';

test('the stored samples give each drive of the demo a health', async () => {
  const rack = await startDemoRack();
  onTestFinished(rack.close);
  rack.state.faults.smartFaults.set('langara/Disk.Bay.3', 'failing');
  const text = JSON.stringify({ sources: { ceph: rack.sources['ceph'] } });
  const app = new App({
    config: parseConfig(configSchema(sources, insights), text, 'demo'),
    sources: withStoredSamples(sources, rack.samplesOf),
    insights,
    log: createLogger('silent'),
  });
  onTestFinished(() => app.close());
  const health = (await scrapeWithoutFailures(app)).match(/^rackwatch_drive_healthy.*/gm) ?? [];
  expect(health).toHaveLength(12);
  expect(health.filter((line) => line.endsWith(' 0'))).toEqual([expect.stringContaining('langara')]);
});
