import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createApi } from '../../src/reboot/api.ts';
import { changeMember } from '../../src/reboot/cluster.ts';
import { FakeCluster } from './fake-cluster.ts';
import { fakeHost } from './fake-host.ts';
import { createInstance, ORIGIN, POWER, releaseNames, setStatus } from './fake-maintenance.ts';

interface Entry {
  readonly action: 'start' | 'evacuate' | 'restore';
  readonly immovable?: string;
  readonly error?: string;
  readonly member: string;
  readonly instances: readonly Readonly<Record<'name' | 'status' | 'location' | 'origin' | 'power', string>>[];
}

test.each(releaseNames)('the fake cluster fails like %s', async (release) => {
  const file = new URL(`../fixtures/lxd/maintenance/${release}.json`, import.meta.url);
  const instances = ['a2', 'k2', 'z2'].map((name) => createInstance(name, 'a'));
  const cluster = Object.assign(new FakeCluster(), { release, instances });
  const api = createApi(fakeHost(cluster), 'lxc');
  for (const { action, error, immovable, ...recorded } of JSON.parse(readFileSync(file, 'utf8')) as Entry[]) {
    // This release restores in no fixed order, and has begun with k2.
    const order = release === 'lxd-6.9' && action === 'restore' ? [1, 0, 2] : [0, 1, 2];
    Object.assign(cluster, { immovable, instances: order.map((index) => instances[index]) });
    if (action === 'start') for (const instance of instances) setStatus(instance, 'Running');
    else expect(await changeMember(api, 'a', action, 60_000).catch(() => false)).toBe(error === undefined);
    expect(cluster.member('a').status).toBe(recorded.member);
    expect(
      instances.map(({ config, location, status }) => [
        status,
        location === 'a',
        config[ORIGIN] === 'a',
        config[POWER],
      ]),
    ).toEqual(
      recorded.instances.map(({ location, origin, power, status }) => [
        status,
        location === 'm2',
        origin === 'm2',
        power,
      ]),
    );
  }
});
