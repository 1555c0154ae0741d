import { factsView } from '../../dist/engine/insight.js';
import { buildRack } from '../../dist/ui/model.js';
import { renderRack } from '../../dist/ui/rack-picture.js';
import { cpuMsSince, median } from './cost.mjs';
import { createRack } from './insights-rack.mjs';
import { scaled } from './short.mjs';

const WARM_UP = scaled(8, 1);
const ROUNDS = scaled(8, 1);
const MEMBERS = 40;

/**
 * Renders the overview of 40 servers and 1,000 instances. Compares the CPU time with serialising its facts as JSON, and
 * checks that it grows linearly.
 */
export async function run(report) {
  const [one, two] = [measure(1), measure(2)];
  report('the picture, 40 servers and 1,000 instances', one.cpuMs, 'ms CPU', `${Math.round(one.bytes / 1000)} kB`);
  report(
    '  relative to serialising its facts as JSON',
    one.cpuMs / one.jsonMs,
    'of CPU',
    `${one.jsonMs.toFixed(1)} ms`,
    2,
  );
  report('  CPU with twice the rack', two.cpuMs / one.cpuMs, 'ratio', `${two.cpuMs.toFixed(1)} ms`, 2.6);
}

function measure(size) {
  const rack = createRack(size, { members: MEMBERS * size });
  const [renderCosts, jsonCosts] = [[], []];
  let bytes = 0;
  for (let round = 0; round < WARM_UP + ROUNDS; round++) {
    const sources = rack.read();
    // Collects earlier garbage first.
    globalThis.gc?.({ type: 'minor' });
    const beforeRender = process.cpuUsage();
    bytes = renderRack(buildRack(factsView(viewsOf(sources)), { parts: [] }, {})).length;
    renderCosts.push(cpuMsSince(beforeRender));
    const beforeJson = process.cpuUsage();
    JSON.stringify(sources);
    jsonCosts.push(cpuMsSince(beforeJson));
  }
  return { cpuMs: median(renderCosts.slice(WARM_UP)), jsonMs: median(jsonCosts.slice(WARM_UP)), bytes };
}

const viewsOf = (sources) =>
  Object.entries(sources).flatMap(([source, targets]) =>
    targets.map((snapshot) => ({
      ...{ source, target: snapshot.target, up: true, ageSeconds: 1 },
      ...{ snapshot, lastCycle: snapshot },
    })),
  );
