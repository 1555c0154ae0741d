import { expect, test } from 'vitest';
import { decodeEvent } from '../../../src/protocols/lxd/events/event.ts';
import { lxdFacts } from '../../../src/sources/lxd/facts.ts';
import { readFixture } from '../../demo/recordings/recorded-fault.ts';
import { watchHost } from './recorded-host.ts';

/** The responses of m3, as those of orilla. */
const read = (release: string, state: string) =>
  JSON.parse(readFixture(`${release}/faults/${state}.json`).replaceAll('m3', 'orilla'));

function poolAnswers(release: string, state: string, driver = 'dir') {
  const responses = read(release, state);
  const paths = ['/1.0/storage-pools/extra?target=orilla', '/1.0/storage-pools/extra/resources?target=orilla'];
  return {
    ...Object.fromEntries([...paths, '/1.0/warnings?recursion=1'].map((path) => [path, responses[path]])),
    '/1.0/storage-pools?recursion=1&target=orilla': [{ ...responses['/1.0/storage-pools?recursion=1'][0], driver }],
  };
}

const releases = ['lxd-5.0.2', 'incus-6.0.4'];

test.each(releases)(
  '%s: a pool that a member could not mount is not taken for its parent directory',
  async (release) => {
    const host = await watchHost({
      release,
      answers: poolAnswers(release, 'healthy'),
      collectors: { 'local-storage': true },
    });
    const healthy = await host.read();
    expect([healthy.causes, healthy.values('storage_pool_used_bytes')]).toEqual([[], { extra: 0 }]);
    host.change(poolAnswers(release, 'not-started'));
    const { causes, values } = await host.read();
    expect([values('storage_pool_up'), values('storage_pool_size_bytes')]).toEqual([{ extra: 0 }, {}]);
    expect(causes).toContain('StoragePoolUnavailable pool.orilla.extra');
  },
);

test.each(releases)('%s: a shared pool is read on a member that warns about it', async (release) => {
  const answers = poolAnswers(release, 'healthy', 'ceph');
  const host = await watchHost({ release, answers, collectors: { 'local-storage': true } });
  await host.read();
  expect(host.requests).not.toContain('/1.0/storage-pools/extra?target=orilla');
  host.change(poolAnswers(release, 'not-started', 'ceph'));
  await host.read();
  await host.read(15);
  const failedPools = host.app
    .facts()
    .of(lxdFacts)
    .flatMap(({ facts }) => facts.failedPools ?? []);
  expect(failedPools).toEqual([{ name: 'extra', member: 'orilla', isUnavailable: true }]);
});

test('the recorded event of a healing names its member', () => {
  const event = decodeEvent(JSON.stringify(read('incus-6.0.4', 'healed').event));
  expect(event).toMatchObject({ action: 'cluster-member-healed', member: 'm2' });
});
