import { onTestFinished } from 'vitest';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { cheapLxd } from './setups.ts';
import { passTimeTo } from './simulated-time.ts';
import { type DemoOptions, watchDemo } from './watched-demo.ts';

/** The demo, a minute after the first step of a scenario. It stops at the end of the test. */
export async function watchFault(scenario: string, only: readonly string[], options: DemoOptions = {}) {
  const keysOf = (source: string) => (source === 'lxd' || source === 'incus' ? cheapLxd : {});
  const demo = await watchDemo({ only, keysOf, minAge: '10s', ...options });
  onTestFinished(() => demo.close());
  for (let step = 0; step < 7; step++) {
    await demo.render();
    if (step === 1) findScenario(scenario).steps[0]?.act(demo.state);
    for (const ms of [500, 1500, 4000, 9000]) await passTimeTo(Date.now() + ms);
  }
  await demo.render();
  return demo;
}
