import { expect, onTestFinished, test } from 'vitest';
import type { LimitSettings } from '../../../src/checks/framework/limits.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { reportAlertsOf, watchDemo } from '../../support/scenarios/watched-demo.ts';

/** Returns the alerts an hour after two servers have filled up. @param spells hours, first with room and then without, in turn */
async function fillUp(spells: readonly number[], limits?: LimitSettings) {
  const demo = await watchDemo({ only: ['lxd', 'node'], limits });
  onTestFinished(demo.close);
  const { hostMemoryRatios } = demo.state.faults;
  for (const [index, hours] of [...spells, 1].entries()) {
    hostMemoryRatios.clear();
    if (index % 2 === 1) for (const member of ['langara', 'orilla']) hostMemoryRatios.set(member, 0.99);
    for (const ms of [120_000, 120_000, 3_600_000 * hours]) {
      await passTimeTo(Date.now() + ms);
      await demo.scrape();
    }
  }
  const firing = reportAlertsOf(demo.app)?.firing ?? [];
  return firing.filter(({ fault }) => fault.name === 'MemberLossNotSurvivable').map(({ labels }) => labels);
}

test('a loss that is no longer survivable is reported', async () => {
  expect(await fillUp([24])).toContainEqual(expect.objectContaining({ member: 'abydos', resource: 'memory' }));
});

test('a loss that was only survivable during a short time is not reported', async () => {
  expect(await fillUp([0, 24, 3])).toEqual([]);
});

test('the share of the day is a limit', async () => {
  expect(await fillUp([0, 24, 3], { MemberLossNotSurvivable: 0.1 })).not.toEqual([]);
});

test.each([
  [0.8, true],
  [0.4, false],
])('with OSDs that are filled to %d, the loss of one is reported: %s', async (ratio, isReported) => {
  const demo = await watchDemo({ only: ['ceph'] });
  onTestFinished(demo.close);
  for (let osd = 0; osd < 12; osd++) demo.state.faults.osdUsedRatios.set(osd, ratio);
  for (const minutes of [2, 2, 61]) {
    await passTimeTo(Date.now() + 60_000 * minutes);
    await demo.scrape();
  }
  const firing = reportAlertsOf(demo.app)?.firing ?? [];
  expect(firing.some(({ fault }) => fault.name === 'OsdLossNotSurvivable')).toBe(isReported);
});
