import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { serve } from './fleet.mjs';

/**
 * Measures the time from the start to the first correct verdict, for a healthy cluster and for one whose servers boot.
 */

const names = ['abydos', 'langara', 'orilla'];

export async function run(report) {
  const rack = fork(join(import.meta.dirname, 'fleet-rack.mjs'), ['{}']);
  const [config] = await once(rack, 'message');
  const changeMembers = (action) => {
    for (const member of names) rack.send({ what: action, member });
  };
  try {
    const healthyRackwatch = await serve(config);
    await time(report, 'a cluster that is well: verdict ok', healthyRackwatch, 'ok');
    await healthyRackwatch.stop();
    changeMembers('hang');
    const bootingRackwatch = await serve(config);
    await time(report, 'a rack that boots, only BMCs answer: verdict broken', bootingRackwatch, 'broken');
    changeMembers('revive');
    await time(report, '… and then all answer: verdict ok', bootingRackwatch, 'ok');
    await bootingRackwatch.stop();
  } finally {
    rack.disconnect();
    await once(rack, 'exit');
  }
}

/** Measured from the time when the process listens or the cluster changes. */
async function time(report, name, rackwatch, expectedState) {
  const startedAt = performance.now();
  const earlierStates = [];
  for (;;) {
    const page = (await rackwatch.read()).toString('latin1');
    const state = /^rackwatch_verdict\{part="cluster",state="(\w+)"\} 1$/m.exec(page)?.[1] ?? 'none';
    if (state === expectedState) break;
    earlierStates.push(state);
    if (earlierStates.length > 60) throw new Error(`the verdict is ${state}, not ${expectedState}`);
    await delay(500);
  }
  const seconds = (performance.now() - startedAt) / 1000;
  report(name, seconds, 's', `before it: ${earlierStates.join(', ') || 'none'}`);
}
