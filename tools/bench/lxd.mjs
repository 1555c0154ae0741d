import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import pino from 'pino';
import { stringify } from 'yaml';
import { App } from '../../dist/app.js';
import { parseConfig } from '../../dist/config/problems.js';
import { configSchema } from '../../dist/config/schema.js';
import { lxd } from '../../dist/sources/lxd/index.js';
import { cpuMsSince, median } from './cost.mjs';
import { inRenders } from './prom-client.mjs';
import { scaled } from './short.mjs';

/** Scrapes before V8 has compiled everything, which take less than an hour in production. */
const WARM_UP = scaled(200, 2);
const SCRAPES = scaled(100, 2);

/** Reads 63 instances on 3 members, simulated in a separate process. */
export async function run(report) {
  const rack = spawn(process.execPath, [fileURLToPath(new URL('lxd-rack.mjs', import.meta.url))], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const [line] = await once(rack.stdout, 'data');
  const settings = { ...JSON.parse(line), min_age: '0s' };
  const config = parseConfig(configSchema([lxd]), stringify({ sources: { lxd: settings } }), 'bench');
  const app = new App({ config, sources: [lxd], insights: [], log: pino({ level: 'silent' }) });
  try {
    const costs = [];
    let bytes = 0;
    for (let scrape = 0; scrape < WARM_UP + SCRAPES; scrape++) {
      const before = process.cpuUsage();
      const page = await app.scrape(app.deadline());
      if (scrape >= WARM_UP) costs.push(cpuMsSince(before));
      bytes = page.reduce((sum, chunk) => sum + chunk.length, 0);
    }
    const failed = app.views().flatMap(({ lastCycle }) => lastCycle?.outcomes.filter(({ failure }) => failure) ?? []);
    if (failed.length > 0) throw new Error(`collectors failed: ${JSON.stringify(failed)}`);
    const cost = median(costs);
    const note = `${cost.toFixed(1)} ms CPU for ${bytes} bytes`;
    report('a scrape of 63 instances on 3 members', await inRenders(cost), 'renders', note, 2);
  } finally {
    await app.close();
    rack.stdin.end();
    await once(rack, 'exit');
  }
}
