import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { App } from '../../dist/app.js';
import { loadConfig } from '../../dist/config/load.js';
import { buildServer } from '../../dist/http/server.js';
import { insights } from '../../dist/insights/index.js';
import { sources } from '../../dist/sources/index.js';
import { createLogger } from '../../dist/telemetry/logger.js';
import { RebootAnswers } from '../../dist/verdict/reboot-answers.js';
import { cpuMsFor } from './cost.mjs';

/** Monitors the cluster of a fleet-rack.mjs. Sends its URL, and then answers each message with the result of a command. */

const rack = JSON.parse(process.argv[2]);
const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-growth-'));
const configFile = join(home, 'rackwatch.yaml');

/** The timeouts are long, so that a busy machine does not affect the results. */
function configure(min_age) {
  const patient = ([name, source]) => [name, { ...source, min_age, timeout: '2m', stale_after: '1d' }];
  const settings = { sources: Object.fromEntries(Object.entries(rack.sources).map(patient)), insights: rack.insights };
  writeFileSync(configFile, JSON.stringify({ ...settings, scrape_timeout: '3m', log: { level: 'error' } }));
}

configure('0s');
const config = loadConfig(configFile, sources, insights, () => undefined);
const app = new App({ config, configFile, sources, insights, log: createLogger('silent') });

const commands = {
  /** From now on, no request reads a target. */
  async keep() {
    configure('1h');
    await app.reload();
    await app.scrape(app.deadline());
  },
  /** A request after a new result cannot use what an earlier one has computed. */
  renew() {
    app.update();
    globalThis.gc({ type: 'minor' });
  },
  askAll: () => cpuMsFor(() => new RebootAnswers().recent(app.evaluator.records.latest)),
};

process.on('message', async (command) => process.send((await commands[command]()) ?? 'done'));
process.on('disconnect', () => {
  rmSync(home, { recursive: true });
  process.exit();
});
process.send(await buildServer(app).listen({ host: '127.0.0.1', port: 0 }));
