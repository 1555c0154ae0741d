import { expect, test } from 'vitest';
import {
  freeze,
  kill,
  nbctl,
  type OvnRelease,
  ovnSource,
  populate,
  refusePackets,
  relaySource,
  serverPid,
  socketPath,
  startDatabases,
  startHypervisors,
  startOne,
  takePackets,
  thaw,
  useOvn,
  vsctl,
  vswitchSources,
} from '../../../support/labs/ovn.ts';
import type { Page } from '../../../support/labs/page.ts';
import { type Rackwatch, startRackwatch } from '../../../support/labs/rackwatch.ts';

export const activeMember = (page: Page, network: string): string | undefined =>
  page.find('ovn_gateway_active', { network }).find(({ value }) => value === 1)?.labels['member'];

/** Databases, northd and three hypervisors of a release with these networks, and a rackwatch that has read them. */
export async function startWatchedOvn(release: OvnRelease, networks: readonly string[]): Promise<Rackwatch> {
  useOvn(release);
  await startDatabases();
  await startHypervisors();
  await populate(networks.length > 1 ? {} : { SMALL: '1' });
  await nbctl('--wait=hv', 'sync');
  const unixctl = { northd: socketPath(1, 'northd.ctl') };
  const ovn = { ...ovnSource(), unixctl, vswitches: vswitchSources(), min_age: '0s' };
  const rackwatch = await startRackwatch({ sources: { ovn } });
  const isBound = (page: Page) => (network: string) =>
    page.value('ovn_network_ports', { network, state: 'up' }) === 12 && activeMember(page, network) !== undefined;
  await rackwatch.scrapeUntil('every port and gateway is bound', (page) => networks.every(isBound(page)));
  return rackwatch;
}

const failedCollectors = (page: Page): readonly (string | undefined)[] =>
  page.find('rackwatch_collector_success').flatMap(({ labels, value }) => (value === 0 ? [labels['collector']] : []));

/** Faults that must be detected on every release, and end after the repair. */
export function testFaults(release: OvnRelease, rackwatch: () => Rackwatch): void {
  test('all data of the release is read', async () => {
    const page = await rackwatch().scrape();
    expect(failedCollectors(page)).toEqual([]);
    expect(page.labelValues('ovn_northd_info', 'version')).toEqual([expect.stringMatching(`^${release}`)]);
  });

  test('Open vSwitch of each member: tunnels, packets, flows', async () => {
    const initialPage = await rackwatch().scrapeUntil(
      'every tunnel is up',
      (p) => p.find('ovn_tunnel_up').filter(({ value }) => value === 1).length === 6,
    );
    for (const member of ['lab-h1', 'lab-h2', 'lab-h3']) {
      const hits = { member, datapath: 'netdev@ovs-netdev', result: 'hit' };
      expect(initialPage.value('ovn_vswitch_datapath_lookups_total', hits)).toBeGreaterThan(0);
      expect(initialPage.value('ovn_controller_flow_computations_total', { member, kind: 'full' })).toBeGreaterThan(0);
      expect(initialPage.value('ovn_controller_connected', { member })).toBe(1);
      expect(initialPage.value('ovn_vswitch_connections_limit', { member })).toBeGreaterThan(0);
      expect(initialPage.value('ovn_vswitch_interfaces_failed', { member })).toBe(0);
      expect(initialPage.labelValues('ovn_vswitch_interface_errors_total', 'interface', { member })).toContain('up0');
    }
    await vsctl(2, 'add-port', 'br-ex', 'nosuch0');
    await rackwatch().scrapeUntil(
      'reports a missing device',
      (p) => p.value('ovn_vswitch_interfaces_failed', { member: 'lab-h2' }) === 1,
    );
    await vsctl(2, 'del-port', 'nosuch0');
  });

  test('a tunnel between two working members is interrupted and restored', async () => {
    const listInterrupted = (page: Page) =>
      page
        .find('ovn_tunnel_up')
        .flatMap(({ labels, value }) => (value === 0 ? [`${labels['member']} ${labels['peer']}`] : []));
    await refusePackets(3, 2);
    const page = await rackwatch().scrapeUntil('both ends report it', (p) => listInterrupted(p).length === 2);
    expect(listInterrupted(page).sort()).toEqual(['lab-h2 lab-h3', 'lab-h3 lab-h2']);
    await takePackets(3, 2);
    await rackwatch().scrapeUntil('all tunnels are up', (p) => listInterrupted(p).length === 0);
  });

  test('northd hangs, then stops, and returns', async () => {
    const pid = serverPid(1, 'northd');
    freeze(pid);
    const next = Number((await nbctl('get', 'NB_Global', '.', 'nb_cfg')).trim()) + 1;
    await nbctl('set', 'NB_Global', '.', `nb_cfg=${next}`);
    const behind = await rackwatch().scrapeUntil(
      'the southbound database is behind',
      (p) => p.value('ovn_nb_cfg') === next && p.value('ovn_sb_cfg') === next - 1,
    );
    expect(behind.find('ovn_northd_delay_seconds')).toEqual([]);
    expect(failedCollectors(behind)).toEqual([]);
    thaw(pid);
    await rackwatch().scrapeUntil('it has caught up', (p) => p.value('ovn_sb_cfg') === next);
    await nbctl('--wait=sb', 'sync');
    expect((await rackwatch().scrape()).value('ovn_northd_delay_seconds')).toBeGreaterThanOrEqual(0);
    await kill(pid);
    const stopped = await rackwatch().scrapeUntil(
      'its control socket does not respond',
      (p) => p.find('ovn_northd_status').length === 0,
    );
    expect(stopped.value('ovn_nb_cfg')).toBe(next + 1);
    await startOne(1, 'northd');
    await rackwatch().scrapeUntil('northd works', (p) => p.value('ovn_northd_status', { status: 'active' }) === 1);
  });

  test('northd is killed repeatedly: each new process works, and has another start time', async () => {
    const starts = new Set<number | undefined>();
    for (let restart = 0; restart < 3; restart++) {
      const page = await rackwatch().scrapeUntil(
        'northd works',
        (p) => p.value('ovn_northd_status', { status: 'active' }) === 1,
      );
      starts.add(page.value('ovn_northd_start_timestamp_seconds'));
      await kill(serverPid(1, 'northd'));
      await startOne(1, 'northd');
    }
    expect([...starts]).toEqual([expect.any(Number), expect.any(Number), expect.any(Number)]);
  });

  test('relays only: all data is read, none has a vote, and a stopped one is reported', async () => {
    await startOne(1, 'relay');
    const ovn = { ...relaySource(1), min_age: '0s' };
    const relayWatcher = await startRackwatch({ sources: { ovn } });
    try {
      const isRead = (page: Page) =>
        page.value('ovn_nb_cfg') !== undefined &&
        activeMember(page, 'lxd-net2') !== undefined &&
        page.find('ovn_network_mac_bindings').length > 0;
      const page = await relayWatcher.scrapeUntil('both databases are read', isRead);
      expect(failedCollectors(page)).toEqual([]);
      expect(page.labelValues('ovn_db_info', 'model')).toEqual(['relay']);
      expect(page.find('ovn_db_leader')).toEqual([]);
      expect(page.find('ovn_db_servers').map(({ value }) => value)).toEqual([0, 0]);
      const up = (now: Page) => now.find('ovn_db_up').map(({ value }) => value);
      await kill(serverPid(1, 'relay'));
      await relayWatcher.scrapeUntil('both are down', (now) => up(now).join() === '0,0');
      await startOne(1, 'relay');
      await relayWatcher.scrapeUntil('both are read again', (now) => up(now).join() === '1,1' && isRead(now));
    } finally {
      await relayWatcher.stop();
    }
  });
}
