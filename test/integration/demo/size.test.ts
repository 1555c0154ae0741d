import { expect, test } from 'vitest';
import { chooseRackSize, rackSize } from '../../../src/demo/size.ts';
import { startRackProcess } from '../../demo/rack-process.ts';
import { scrapeWithoutFailures, watch } from '../../demo/watch.ts';

test('other sizes grow with the number of members, and impossible ones are rejected', () => {
  chooseRackSize({ members: 40 });
  expect(rackSize()).toEqual({ members: 40, instances: 840, osds: 160, peers: 46 });
  expect(() => chooseRackSize({ members: 2 })).toThrow(
    '--members: use a whole number from 3 to 200 for a cluster, or 1 for a single server',
  );
  for (const name of ['instances', 'osds', 'peers'])
    expect(() => chooseRackSize({ members: 1, [name]: 100 })).toThrow(`--${name} only applies to a cluster`);
  expect(() => chooseRackSize({ members: 40, osds: 41 })).toThrow('--osds: use a whole number from 80 to 4000');
  expect(() => chooseRackSize({ instances: Number.NaN })).toThrow('--instances');
  chooseRackSize({});
  expect(rackSize()).toEqual({ members: 3, instances: 63, osds: 12, peers: 9 });
});

test('rackwatch reads all of a larger rack', async () => {
  const rack = await startRackProcess({ members: 7, instances: 180, osds: 21, peers: 30 });
  const app = watch(rack.sources, '5m');
  try {
    const page = await scrapeWithoutFailures(app);
    const count = (line: RegExp) => page.match(new RegExp(line, 'gm'))?.length ?? 0;
    expect(count(/^rackwatch_collector_success\{.* 0$/)).toBe(0);
    expect(count(/^lxd_instance_info\{/)).toBe(180);
    expect(count(/^rackwatch_ceph_osd_up\{.* 1$/)).toBe(21);
    expect(count(/^frr_bgp_peer_info\{router="frr1"/)).toBe(30);
    expect(count(/^bmc_up\{.* 1$/)).toBe(7);
  } finally {
    await app.close();
    await rack.close();
  }
});
