import { expect, onTestFinished, test } from 'vitest';
import { App } from '../../../src/app.ts';
import { examine } from '../../../src/cli/doctor/examination.ts';
import { renderReport } from '../../../src/cli/doctor/text.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { startDemoRack } from '../../../src/demo/index.ts';
import { sourcesOn } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';

test('doctor lists the probes, what has none, and exclusions without a match', async () => {
  const rack = await startDemoRack();
  onTestFinished(rack.close);
  rack.state.faults.deadWebServers.add('blog');
  const sources = sourcesOn(rack.probes.network);
  const probes = { ...rack.probes.config, timeout: '10m', exclude_projects: ['chat', 'gamse'] };
  const text = JSON.stringify({ sources: { lxd: { ...rack.sources['lxd'], timeout: '5m' }, probes } });
  const app = new App({
    config: parseConfig(configSchema(sources), text, 'file'),
    sources,
    insights: [],
    log: createLogger('silent'),
  });
  onTestFinished(() => app.close());
  const report = renderReport(await examine(app, sources, []), { colour: false }).replaceAll(/ +/g, ' ');
  for (const line of [
    'State: Broken: blog.example.net returns 503.',
    '203.0.113.65:25565 passes ',
    '203.0.113.66:6697 not probed it is excluded\n',
    '203.0.113.123 not probed its ports are unknown; add to targets: - tcp://203.0.113.123:PORT',
    'exclude_projects.1: gamse: no project has this name: did you mean games?',
  ])
    expect(report).toContain(line);
});
