import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { testCommands } from '../../checks/commands/case.ts';
import { moveBack } from '../../checks/commands/instances.ts';
import { failedBoot } from '../../checks/commands/members.ts';
import { clusteredLxd } from '../../checks/commands/servers.ts';
import {
  expectComplete,
  exposedSeries,
  instanceKey,
  nativeSeries,
  seriesOfMembers,
  steadySeries,
  watch,
  watchRecovery,
} from '../../sources/lxd/drill.ts';
import { expectReadThroughOnePort } from '../../sources/lxd/one-port.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import {
  ask,
  clientCertificate,
  clusterMembers,
  cutNetwork,
  endpoint,
  freezeServer,
  healNetwork,
  killServer,
  lxdSource,
  metricsPort,
  moveInstances,
  ownMetrics,
  type Server,
  startCluster,
  stopCluster,
  thawServer,
} from '../../support/labs/lxd.ts';
import type { Page } from '../../support/labs/page.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

interface ListedInstance {
  readonly name: string;
  readonly project: string;
  readonly location: string;
}

const config = (settings: object = {}) => ({
  sources: { lxd: { ...lxdSource(['m1', 'm2']), min_age: '1s', timeout: '20s', ...settings } },
});

const DRILL_MS = 400_000;

describeLab('lxd', () => {
  let rackwatch: Rackwatch;
  let healthy: Page;

  beforeAll(async () => {
    await startCluster();
    rackwatch = await startRackwatch(config());
    const isComplete = (page: Page) =>
      page.find('rackwatch_collector_success').every(({ value }) => value === 1) &&
      page.labelValues('lxd_procs_total', 'name').length === 6 &&
      page.find('lxd_instance_processes').length === 6;
    healthy = await rackwatch.scrapeUntil('a page of the whole cluster', isComplete);
  });

  // Changes of the previous test end before the next one starts.
  beforeEach(() => watchRecovery(rackwatch, steadySeries(healthy)), DRILL_MS);

  afterAll(async () => {
    await rackwatch?.stop();
    await stopCluster();
  });

  test('shows every instance of every member exactly once', async () => {
    const listed = await ask<ListedInstance[]>('m1', '/1.0/instances?recursion=1&all-projects=true');
    const expected = listed.map(({ location, name, project }) => `${project}/${name} on ${location}`).sort();
    expect(expected).toHaveLength(6);
    const findInstances = (family: string) =>
      healthy.find(family).map(({ labels }) => `${instanceKey(labels)} on ${labels.member}`);
    expect(findInstances('lxd_instance_info').sort()).toEqual(expected);
    // From the metrics of each member. A repeated series would have made the page invalid.
    expect(findInstances('lxd_procs_total').sort()).toEqual(expected);
  });

  test('exposes all series of each member, with its name as label', async () => {
    for (const member of clusterMembers) {
      const before = nativeSeries(await ownMetrics(member), member);
      const exposed = exposedSeries(await rackwatch.scrape(), member);
      const after = nativeSeries(await ownMetrics(member), member);
      // Meanwhile a container can use a disk for the first time.
      expect([...before].filter((series) => after.has(series) && !exposed.has(series))).toEqual([]);
      expect([...exposed].filter((series) => !before.has(series) && !after.has(series))).toEqual([]);
      expect(exposed.size).toBeGreaterThan(0);
    }
  });

  test('names the members, their states and their roles', async () => {
    expect(healthy.labelValues('lxd_cluster_member_info', 'member')).toEqual(['m1', 'm2', 'm3']);
    expect(healthy.find('lxd_cluster_member_role', { role: 'database-leader' })).toHaveLength(1);
    expect(healthy.find('lxd_cluster_member_role', { role: 'database' })).toHaveLength(3);
    for (const member of clusterMembers) {
      const states = healthy.find('lxd_cluster_member_status', { member });
      expect(Object.fromEntries(states.map(({ labels, value }) => [labels.status, value]))).toEqual({
        online: 1,
        offline: 0,
        evacuated: 0,
        blocked: 0,
      });
    }
  });

  const listLeaders = async () =>
    (await rackwatch.scrape()).labelValues('lxd_cluster_member_role', 'member', { role: 'database-leader' });

  /**
   * A member disappears: the others stay complete, it is reported as offline, and everything works after it returns.
   */
  async function drill(
    lostMember: Server,
    disrupt: () => unknown,
    recover: () => unknown,
    codes: RegExp,
  ): Promise<void> {
    const otherMembers = clusterMembers.filter((member) => member !== lostMember);
    const expected = seriesOfMembers(healthy, otherMembers);
    const isLeader = (await listLeaders()).includes(lostMember);
    const areOthersOnline = (page: Page) =>
      otherMembers.every((member) => page.value('lxd_cluster_member_status', { member, status: 'online' }));
    try {
      await disrupt();
      const page = await watch(rackwatch, {
        what: `only ${lostMember} is reported as offline`,
        always: (current) => expectComplete(current, expected, ['cluster', ...otherMembers]),
        done: (current) =>
          current.value('rackwatch_target_up', { target: lostMember }) === 0 &&
          current.value('lxd_cluster_member_status', { member: lostMember, status: 'offline' }) === 1 &&
          // The leader sends the heartbeats. Until its successor does, those of the others expire too.
          (!isLeader || areOthersOnline(current)) &&
          current.value('lxd_instance_state', { name: `a${lostMember.slice(1)}`, state: 'error' }) === 1,
      });
      expect(page.value('lxd_cluster_member_status', { member: lostMember, status: 'online' })).toBe(0);
      expect(page.labelValues('rackwatch_collector_errors_total', 'code', { target: lostMember }).join()).toMatch(
        codes,
      );
      expect(areOthersOnline(page)).toBe(true);
      for (const member of otherMembers) expect(page.value('rackwatch_target_up', { target: member })).toBe(1);
    } finally {
      await recover();
    }
    await watchRecovery(rackwatch, steadySeries(healthy), (current) =>
      expectComplete(current, expected, ['cluster', ...otherMembers]),
    );
  }

  test(
    'reports a killed member, which is the first endpoint and the leader of the database',
    () => drill('m1', () => killServer('m1'), startCluster, /connect/),
    DRILL_MS,
  );

  /** A member that is not the database leader. If the leader is lost, all others wait for an election. */
  async function findFollower(): Promise<Server> {
    const leader = await listLeaders();
    return clusterMembers.find((member) => !leader.includes(member)) ?? 'm3';
  }

  test(
    'reports a member that accepts connections and never responds',
    async () => {
      const lostMember = await findFollower();
      await drill(
        lostMember,
        () => freezeServer(lostMember),
        () => thawServer(lostMember),
        /timeout/,
      );
    },
    DRILL_MS,
  );

  test(
    'reports a member that is disconnected from the network',
    async () => {
      const lostMember = await findFollower();
      await drill(
        lostMember,
        () => cutNetwork(lostMember),
        () => healNetwork(lostMember),
        /connect|timeout/,
      );
    },
    DRILL_MS,
  );

  test(
    'exposes every instance once while a member is evacuated and restored',
    async () => {
      const expected = seriesOfMembers(healthy, ['m1', 'm2']);
      const instances = healthy.find('lxd_instance_info').map(({ labels }) => instanceKey(labels));
      const always = (page: Page) => {
        expectComplete(page, expected, ['cluster', ...clusterMembers]);
        const keys = page.find('lxd_instance_info').map(({ labels }) => instanceKey(labels));
        // While LXD replaces an instance by its moved copy, it only lists the copy, which is not exposed.
        expect(keys.filter((key) => !instances.includes(key))).toEqual([]);
        expect(keys).toHaveLength(new Set(keys).size);
      };
      await moveInstances('m3', 'evacuate');
      await watch(rackwatch, {
        what: 'm3 is evacuated, and its instances run elsewhere',
        always,
        done: (page) =>
          page.value('lxd_cluster_member_status', { member: 'm3', status: 'evacuated' }) === 1 &&
          page.find('lxd_instance_info', { member: 'm3' }).length === 0 &&
          page.find('lxd_procs_total', { member: 'm3' }).length === 0 &&
          page.find('lxd_procs_total').length === 6,
      });
      // Rejected until LXD has finished the evacuation.
      await until(() => moveInstances('m3', 'restore'), { what: 'LXD accepts the request to restore m3' });
      await watchRecovery(rackwatch, steadySeries(healthy), always);
    },
    DRILL_MS,
  );

  test(
    'one forwarded port is enough, also for a metrics certificate with its own port',
    () =>
      expectReadThroughOnePort({
        source: 'lxd',
        settings: { ...lxdSource(['m1']), metrics: { ...clientCertificate('metrics'), port: metricsPort } },
        endpoint: endpoint('m1'),
        namespaceOf: (member) => `rwlxd-${member}`,
        kill: killServer,
        restart: startCluster,
      }),
    DRILL_MS,
  );

  test(
    'without a quorum, no current data is exposed until it returns',
    async () => {
      rackwatch.configure(config({ stale_after: '20s' }));
      expect(await rackwatch.reload()).toMatchObject({ status: 200 });
      await watchRecovery(rackwatch, steadySeries(healthy));
      await killServer('m2');
      await killServer('m3');
      const page = await watch(rackwatch, {
        what: 'the states of the members have disappeared',
        always: (current) => {
          for (const { value } of current.find('rackwatch_snapshot_age_seconds')) expect(value).toBeLessThan(20);
        },
        done: (current) =>
          current.value('rackwatch_target_up', { target: 'cluster' }) === 0 &&
          current.find('lxd_cluster_member_status').length === 0 &&
          current.find('lxd_instance_state').length === 0 &&
          current.value('rackwatch_collector_success', { target: 'm1', collector: 'native' }) === 0,
      });
      expect(page.value('rackwatch_target_up', { target: 'm2' })).toBe(0);
      expect(page.value('rackwatch_target_up', { target: 'm3' })).toBe(0);
      const { incidents, sentence } = await rackwatch.verdictUntil('broken', 'ClusterSilent');
      expect(sentence).toContain('the cluster database has no quorum, because LXD is down on m2 and m3');
      expect(
        incidents.filter(({ state }) => state === 'broken'),
        sentence,
      ).toHaveLength(1);
      await startCluster();
      await watchRecovery(rackwatch, steadySeries(healthy));
    },
    DRILL_MS,
  );

  testCommands(clusteredLxd, [moveBack, failedBoot]);
});
