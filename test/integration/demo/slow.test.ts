import { expect, test } from 'vitest';
import { startRackProcess } from '../../demo/rack-process.ts';
import { failuresOf, watch } from '../../demo/watch.ts';

// All timeouts are a third of the defaults, so the delays stand for 0.3, 0.5, 1 and 3 s. The tests run concurrently because
// they mostly wait.
test.concurrent.each([100, 170, 330, 1000])(
  'with responses that take %d ms, data is late but correct',
  async (delayMs) => {
    const rack = await startRackProcess({}, delayMs);
    const { ovn, ...sources } = rack.sources;
    const app = watch({ ...sources, ovn: { ...ovn, answer_timeout: '1s' } }, '3s');
    try {
      for (let scrape = 0; scrape < 2; scrape++) await app.scrape(app.deadline());
      // On a busy machine, managers of Ceph and the first read of the OVN databases may take longer than a cycle.
      const isLate = (failure: string) =>
        /\(timeout\)$|: no response$| (is still loading after \d+ s|timed out after \d+ ms) \(unavailable\)$/.test(
          failure,
        );
      expect(failuresOf(app).filter((failure) => !isLate(failure))).toEqual([]);
    } finally {
      await app.close();
      await rack.close();
    }
  },
);
