import { expect, onTestFinished, test } from 'vitest';
import { play } from '../../../src/demo/scenario.ts';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { watchDemo } from '../../support/scenarios/watched-demo.ts';
import { listSecondStarts } from '../../verdict/restarts/sight.ts';

test.each(['member-dies', 'all-dark', 'quorum-lost', 'transit-lost'])(
  '%s has one start, although its sources notice it one after the other',
  async (name) => {
    const demo = await watchDemo({ minAge: '10s', keysOf: (source) => (source === 'bmc' ? { min_age: '60s' } : {}) });
    onTestFinished(demo.close);
    await demo.scrape();
    onTestFinished(play(demo.state, findScenario(name)).stop);
    for (let scrape = 0; scrape < 9; scrape++) {
      for (let second = 0; second < 15; second++) await passTimeTo(Date.now() + 1000);
      await demo.render();
      expect.soft(listSecondStarts(demo.app), `scrape ${scrape}`).toEqual([]);
    }
    expect(demo.app.verdict().state).toBe('broken');
  },
);
