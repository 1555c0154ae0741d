import pino from 'pino';
import { configuredSources } from '../../../src/config/load.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { factsView } from '../../../src/engine/insight.ts';
import { TargetPool } from '../../../src/engine/target-pool.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import { lxdFacts } from '../../../src/sources/lxd/facts.ts';
import { incus, lxd } from '../../../src/sources/lxd/index.ts';
import { type Answers, serveLxd } from './fake-cluster.ts';

/** Collects a fake LXD once. Returns metrics, errors by collector, facts, state of the targets, and requests. */
export async function collectOnce(responses: Answers, settings = '', source: 'lxd' | 'incus' = 'lxd') {
  const http = await serveLxd(responses);
  const yaml = `sources:\n  ${source}:\n    endpoints: ["${http.endpoint}"]\n${settings}`;
  const config = parseConfig(configSchema([lxd, incus]), yaml, 'test');
  const pool = new TargetPool(configuredSources(config, [lxd, incus]), {
    log: pino({ level: 'silent' }),
    clock: systemClock,
  });
  try {
    await pool.read(performance.now() + 20_000);
    await pool.finishReads();
    const views = pool.views();
    return {
      page: Buffer.concat(expose(views.flatMap((view) => view.snapshot?.texts ?? []))).toString(),
      facts: Object.fromEntries(
        factsView(views)
          .of(lxdFacts)
          .map(({ facts, target }) => [target, facts]),
      ),
      failures: Object.fromEntries(
        views.flatMap(({ lastCycle, target }) =>
          (lastCycle?.outcomes ?? []).flatMap(({ collector, failure }) =>
            failure ? [[`${target} ${collector}`, failure]] : [],
          ),
        ),
      ),
      up: Object.fromEntries(views.map(({ target, up }) => [target, up])),
      views,
      requests: http.requests,
    };
  } finally {
    await pool.close();
    await http.close();
  }
}
