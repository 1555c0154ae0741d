import { expect, test } from 'vitest';
import { start, watch } from '../../verdict/assessing.ts';
import { guest } from '../../verdict/guests.ts';
import { lxd } from '../../verdict/small-cluster.ts';

const AT_LIMIT = 'Degraded: p/web is at its limit of processes (20 of 20).';

/** @param cached the count in the state of the instance @param current that in the metrics of its member */
function cluster(cached: number, current?: number) {
  const web = { expanded_config: { 'limits.processes': '20' }, state: { processes: cached } };
  const facts = current ? { processCounts: [{ project: 'p', name: 'web', count: current }] } : {};
  return { lxd: [...(lxd({ instances: [guest('web', '10.0.0.2', {}, web)] })['lxd'] ?? []), { target: 'a', facts }] };
}

test('the metrics show the limit and its end before the cached state does', () => {
  const read = watch(start(), 15_000);
  read(cluster(3, 3));
  expect(read(cluster(3, 20), 4).sentence).toBe('All is well.');
  expect(read(cluster(3, 20)).sentence).toBe(AT_LIMIT);
  expect(read(cluster(20, 3)).sentence).toBe('All is well.');
});

test('without the metrics, a peak in the cached state is no fault until that is read again', () => {
  const read = watch();
  read(cluster(3));
  expect([read(cluster(20), 6).sentence, read(cluster(20)).sentence]).toEqual(['All is well.', AT_LIMIT]);
});
