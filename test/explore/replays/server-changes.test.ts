import { describe, test } from 'vitest';
import { announced, evacuated, OUTAGE_OFFSETS, unplanned } from '../../verdict/drills/drills.ts';
import { expectMaintenance, expectOutage, testNotifications } from '../../verdict/drills/invariants.ts';

/** All reads, and the time after which LXD lists a server as offline, are multiples of five seconds. */
const offsets = Array.from({ length: 12 }, (_, index) => 5 * index + 4);

describe.each(offsets)('%d s after a read', (offset) => {
  // Each server has other roles, and the BMC is read twice a minute.
  const server = ['langara', 'orilla', 'abydos'][offset % 3] as string;
  const [loss, otherLoss] = offset < 30 ? (['kill', 'hang'] as const) : (['hang', 'kill'] as const);
  test('announced work', () => expectMaintenance(server, announced(server, loss), { offset }));
  test('an evacuation', () => expectMaintenance(server, evacuated(server, otherLoss), { offset }));
  test('an unplanned loss', () => expectOutage(server, unplanned(server, loss), { offset }));
});

test.each([2, 9, 21])('announced work with a scrape job for each source, %d s after a read', (offset) =>
  expectMaintenance('abydos', announced('abydos', 'hang'), { offset, isStaggered: true }),
);

test('a server with Redfish is off for ten minutes', () =>
  expectMaintenance('orilla', announced('orilla', 'kill', 600), { offset: 8 }));

testNotifications(OUTAGE_OFFSETS);
