import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { codeOf } from '../../../src/engine/errors.ts';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { LxdExec } from '../../../src/protocols/lxd/exec.ts';
import { testCommands } from '../../checks/commands/case.ts';
import { instanceCases, moveBack } from '../../checks/commands/instances.ts';
import { failedBoot, pendingPeer, restoreMember } from '../../checks/commands/members.ts';
import { clusteredIncus, standaloneIncus } from '../../checks/commands/servers.ts';
import { watch } from '../../sources/lxd/drill.ts';
import { expectFailedStart } from '../../sources/lxd/failed-start.ts';
import { expectKnownLoad } from '../../sources/lxd/known-load.ts';
import { expectReadThroughOnePort } from '../../sources/lxd/one-port.ts';
import { type IncusLab, incusLab, type Release } from '../../support/labs/incus.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import type { Page } from '../../support/labs/page.ts';
import { type Dump, dump, type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const DRILL_MS = 300_000;
vi.setConfig({ testTimeout: DRILL_MS });
const links = [{ device: 'incbr*', role: 'bridge' }];
const members = ['m1', 'm2', 'm3'];

const phaseOf = (page: Page) =>
  page.find('rackwatch_member_maintenance_phase', { member: 'm3' }).find(({ value }) => value === 1)?.labels.phase;
const maintenanceOf = (page: Page) => page.value('rackwatch_member_maintenance', { member: 'm3' });
const hasOperations = (page: Page) => page.value('rackwatch_collector_success', { collector: 'operations' }) === 1;
const statusOf = (page: Page, member: string) =>
  page.find('incus_cluster_member_status', { member }).find(({ value }) => value === 1)?.labels.status;
const findFailed = ({ errors }: Dump) => [...new Set(errors.map((line) => / (\S+): /.exec(line)?.[1] ?? line))].sort();

function describeRelease(release: Release, showsMaintenance: boolean): void {
  const lab: IncusLab = incusLab(release);
  const config = (kind?: Parameters<IncusLab['source']>[0]) => ({
    scrape_timeout: '20s',
    sources: { incus: { ...lab.source(kind), links, min_age: '0s', timeout: '20s' } },
  });
  let rackwatch: Rackwatch;
  let initialPage: Page;

  beforeAll(async () => {
    await lab.start();
    rackwatch = await startRackwatch(config());
    initialPage = await rackwatch.scrapeUntil(
      'a page of the complete cluster',
      (page) =>
        page.find('rackwatch_collector_success').every(({ value }) => value === 1) &&
        page.labelValues('incus_procs_total', 'name').length === 6 &&
        page.value('incus_events_connected') === 1,
    );
  }, DRILL_MS);

  afterAll(async () => {
    await rackwatch?.stop();
    await lab.stop();
  }, DRILL_MS);

  test('every instance, member and pool is exposed once, with the names of Incus', () => {
    expect(initialPage.labelValues('incus_instance_info', 'name')).toEqual(lab.instances);
    expect(initialPage.labelValues('incus_procs_total', 'name')).toEqual(lab.instances);
    expect(initialPage.find('rackwatch_instance_down').map(({ value }) => value)).toEqual([0, 0, 0, 0, 0, 0]);
    expect(members.map((member) => statusOf(initialPage, member))).toEqual(['online', 'online', 'online']);
    expect(initialPage.find('incus_storage_pool_up').map(({ labels, value }) => [labels.member, value])).toEqual(
      members.map((member) => [member, 1]),
    );
    expect(initialPage.samples.filter(({ name }) => name.startsWith('lxd_'))).toEqual([]);
    // Values about the whole cluster are exposed once. In Incus 6.0, only some scrapes contain the daemon's own
    // families.
    for (const family of ['incus_operations_total', 'incus_warnings_total'])
      expect(initialPage.find(family).length).toBeLessThanOrEqual(1);
  });

  test('used memory is that of the kernel, without page cache, or absent if it is frozen', async () => {
    const page = await rackwatch.scrape();
    const meminfo = new Map(
      readFileSync('/proc/meminfo', 'utf8')
        .split('\n')
        .map((line) => line.split(/:\s+/) as [string, string])
        .map(([name, value]) => [name, Number.parseInt(value, 10) * 1024]),
    );
    const readMemory = (name: string) => meminfo.get(name) ?? Number.NaN;
    for (const member of members) {
      expect(page.value('rackwatch_member_memory_total_bytes', { member })).toBe(readMemory('MemTotal'));
      if (release === '6') {
        expect(page.find('rackwatch_member_memory_used_bytes')).toEqual([]);
        continue;
      }
      // The value can be a minute old on a busy machine. The page cache is much larger than the allowed difference.
      const used = page.value('rackwatch_member_memory_used_bytes', { member }) ?? Number.NaN;
      const now = readMemory('MemTotal') - readMemory('MemFree') - readMemory('Cached') - readMemory('Buffers');
      expect(Math.abs(used - now)).toBeLessThan(readMemory('MemTotal') * 0.25);
      expect(used).toBeGreaterThan(0);
    }
  });

  test('each type of certificate has the access in the table of the manual', async () => {
    const restricted = await dump(config('restricted'));
    expect(findFailed(restricted)).toEqual(
      release === '6' ? ['buckets', 'links', 'local-storage', 'shared-storage', 'volumes', 'warnings'] : ['warnings'],
    );
    for (const line of restricted.errors) expect(line).toMatch(/\(forbidden\)$/);
    expect(restricted.page.labelValues('incus_instance_info', 'project')).toEqual(['web']);
    const metrics = await dump(config('metrics'));
    expect(metrics.errors.join('\n')).toMatch(/members: .*lab-metrics.*\/1\.0\/metrics/);
    expect(metrics.page.labelValues('incus_procs_total', 'project')).toEqual(['default', 'web']);
    const projectMetrics = await dump(config('mweb'));
    expect(projectMetrics.page.labelValues('incus_procs_total', 'project')).toEqual(['web']);
    const untrusted = await dump(config('untrusted'));
    expect(untrusted.errors.join('\n')).toMatch(/incus config trust add-certificate.*\(auth\)/);
  });

  test(
    'a restricted certificate whose complete page is empty or rejected can still read its projects',
    async () => {
      const restricted = await startRackwatch(config('restricted'));
      try {
        const page = await restricted.scrapeUntil(
          'the page of its project',
          (current) => current.labelValues('incus_procs_total', 'name').length === 3,
          120_000,
        );
        expect(page.labelValues('incus_procs_total', 'project')).toEqual(['web']);
      } finally {
        await restricted.stop();
      }
    },
    DRILL_MS,
  );

  test('the socket needs no certificate, and the error of the wrong source names the right one', async () => {
    const endpoints = [`unix://${lab.socket('m1')}`];
    const bySocket = await dump({ scrape_timeout: '30s', sources: { incus: { endpoints, timeout: '20s' } } });
    expect([bySocket.errors, bySocket.code]).toEqual([[], 0]);
    expect(bySocket.page.labelValues('incus_procs_total', 'name')).toEqual(lab.instances);
    const wrongSource = await dump({ scrape_timeout: '30s', sources: { lxd: { endpoints, timeout: '20s' } } });
    expect(wrongSource.errors.join('\n')).toContain('sources: incus:');
  });

  test(
    'runs programs in an instance, including slow ones, and reports a missing one',
    async () => {
      const cluster = new LxdCluster({ endpoints: [`unix://${lab.socket('m1')}`], maxBodyBytes: 1e6 });
      try {
        for (const instance of [`n${release}-a1`, `n${release}-a2`]) {
          const exec = new LxdExec(cluster, { project: 'default', instance });
          expect(await exec.run(['sh', '-c', 'echo out; echo err >&2; exit 3'])).toEqual({
            code: 3,
            stdout: 'out\n',
            stderr: 'err\n',
          });
          const missing = await exec.run(['no-such-program']).catch((error: unknown) => error);
          expect([codeOf(missing), String(missing)]).toEqual(['not_found', expect.stringContaining('no-such-program')]);
        }
        // Longer than the timeout of a request.
        const slow = new LxdExec(cluster, { project: 'default', instance: `n${release}-a1` });
        expect(await slow.run(['sh', '-c', 'sleep 17; echo late'])).toMatchObject({ code: 0, stdout: 'late\n' });
      } finally {
        await cluster.close();
      }
    },
    DRILL_MS,
  );

  test('ordinary work causes no error, and a failed start is an outage until the next start', () =>
    expectFailedStart(rackwatch, (...args) => lab.incus('m1', '--project', 'web', ...args), `n${release}-app`));

  test('the expiry of every certificate is exposed', () => {
    const ends = initialPage.find('incus_certificate_expiry_timestamp_seconds');
    const kinds = new Set(ends.map(({ labels }) => labels.kind));
    expect([...kinds].sort()).toEqual(['client', 'cluster', 'metrics', 'own', 'server']);
    expect(new Set(initialPage.labelValues('incus_certificate_expiry_timestamp_seconds', 'name'))).toEqual(
      new Set(['', 'client', 'm1', 'm2', 'm3', 'metrics', 'mweb', 'restricted']),
    );
    for (const { value } of ends) expect(value).toBeGreaterThan(Date.now() / 1000 + 365 * 86_400);
  });

  test(
    'an evacuation and a restore are visible from start to end',
    async () => {
      const statuses = new Set<string | undefined>();
      const phases: (string | undefined)[] = [];
      const record = (page: Page) => {
        statuses.add(statusOf(page, 'm3'));
        if (phases.at(-1) !== phaseOf(page) || phases.length === 0) phases.push(phaseOf(page));
      };
      await lab.move('m3', 'evacuate');
      const evacuated = await watch(rackwatch, {
        what: 'm3 is evacuated',
        always: record,
        done: (page) =>
          phaseOf(page) === 'evacuated' && page.find('incus_instance_info', { member: 'm3' }).length === 0,
      });
      expect(maintenanceOf(evacuated)).toBe(1);
      expect(evacuated.value('rackwatch_member_maintenance_start_timestamp_seconds', { member: 'm3' })).toBeGreaterThan(
        0,
      );
      expect(evacuated.find('rackwatch_instance_displaced')).toEqual([]);
      // Incus disables the bridge of an evacuated member, which does not affect other links.
      const down = await watch(rackwatch, {
        what: 'the bridge of m3 is down',
        always: record,
        done: (page) => page.value('incus_link_up', { member: 'm3', device: 'incbr8' }) === 0,
      });
      expect(down.value('incus_link_up', { member: 'm1', device: 'incbr8' })).toBe(1);
      await until(() => lab.move('m3', 'restore'), { what: 'Incus accepts the request to restore m3' });
      await watch(rackwatch, {
        what: 'm3 is restored',
        always: record,
        done: (page) => maintenanceOf(page) === 0 && page.find('incus_instance_info', { member: 'm3' }).length === 2,
      });
      expect(phases.filter(Boolean)).toEqual(expect.arrayContaining(['evacuated']));
      for (const phase of phases) expect([undefined, 'evacuating', 'evacuated', 'restoring']).toContain(phase);
      expect(statuses.has('evacuated')).toBe(true);
      if (!showsMaintenance) expect([...statuses].filter((status) => /ing$/.test(status ?? ''))).toEqual([]);
      const recovered = await rackwatch.scrapeUntil('every instance runs', (page) =>
        page.find('rackwatch_instance_down').every(({ value }) => value === 0),
      );
      expect(recovered.find('rackwatch_instance_displaced')).toEqual([]);
    },
    DRILL_MS,
  );

  testCommands(clusteredIncus(release), [...instanceCases, moveBack, restoreMember, failedBoot]);

  const isComplete = (page: Page) =>
    members.every(
      (member) =>
        statusOf(page, member) === 'online' &&
        page.find('rackwatch_instance_down', { member }).filter(({ value }) => value === 0).length === 2,
    );
  const waitForRecovery = () =>
    watch(rackwatch, { what: 'everything is back', always: () => undefined, done: isComplete });

  type Action = () => unknown;
  const drills: [how: string, strike: Action, recover: Action][] = [
    ['is killed', () => lab.kill('m3'), () => lab.start()],
    ['hangs', () => lab.signal('m3', 'SIGSTOP'), () => lab.signal('m3', 'SIGCONT')],
    ['is disconnected from the network', () => lab.setLink('m3', 'down'), () => lab.setLink('m3', 'up')],
  ];
  // Each test takes a minute, and Incus 7 behaves the same, so it only runs the first one.
  test.each(release === '6' ? drills : drills.slice(0, 1))(
    'a member that %s is reported as offline, and its instances not as down',
    async (_, disrupt, recover) => {
      try {
        await disrupt();
        const page = await watch(rackwatch, {
          what: 'm3 is offline',
          // Only absent if the server temporarily does not report its operations.
          always: (current) => expect(maintenanceOf(current) ?? (hasOperations(current) ? 'absent' : 0)).toBe(0),
          done: (current) =>
            statusOf(current, 'm3') === 'offline' &&
            current.value('rackwatch_member_reachable', { member: 'm3' }) === 0,
        });
        // While Incus does not return its list of instances, the last one is used.
        expect(page.find('rackwatch_instance_down', { member: 'm3' }).filter(({ value }) => value === 1)).toEqual([]);
        expect(page.find('rackwatch_instance_down', { member: 'm1' }).map(({ value }) => value)).toEqual([0, 0]);
        expect(page.value('incus_storage_pool_up', { member: 'm1' })).toBe(1);
        // The state of the pool on m3 is unknown. Its last state may be exposed, but the pool does not count as down.
        expect(page.find('incus_storage_pool_up').filter(({ value }) => value === 0)).toEqual([]);
      } finally {
        await recover();
      }
      await waitForRecovery();
    },
    DRILL_MS,
  );

  test('one forwarded port is enough', async () => {
    await expectReadThroughOnePort({
      source: 'incus',
      settings: lab.source(),
      endpoint: `https://10.197.${release}.11:8443`,
      namespaceOf: (member) => `rwinc${release}-${member}`,
      kill: lab.kill,
      restart: lab.start,
    });
    await waitForRecovery();
  });

  test(
    'without a quorum, no current data is exposed until it returns',
    async () => {
      const { incus } = config().sources;
      rackwatch.configure({ ...config(), sources: { incus: { ...incus, stale_after: '20s' } } });
      expect(await rackwatch.reload()).toMatchObject({ status: 200 });
      await waitForRecovery();
      await Promise.all([lab.kill('m2'), lab.kill('m3')]);
      await watch(rackwatch, {
        what: 'the states have disappeared',
        always: () => undefined,
        done: (page) =>
          page.value('rackwatch_target_up', { target: 'cluster' }) === 0 &&
          [...page.find('incus_cluster_member_status'), ...page.find('incus_instance_state')].length === 0,
      });
      const { incidents, sentence } = await rackwatch.verdictUntil('broken', 'ClusterSilent');
      expect(sentence).toContain('the cluster database has no quorum, because Incus is down on m2 and m3');
      expect(
        incidents.filter(({ state }) => state === 'broken'),
        sentence,
      ).toHaveLength(1);
      await lab.start();
      await waitForRecovery();
    },
    DRILL_MS,
  );

  // Incus 6 needs a real uplink for a load balancer.
  if (release === '7')
    test(
      'peers and load balancers of OVN networks, buckets and volumes are exposed as in Incus',
      async () => {
        await lab.startOvn();
        const [vip, subnet] = ['203.0.113.81', '10.3.0.0/24'];
        const backends = [
          ['10.3.0.11', 'online'],
          ['10.3.0.12', 'offline'],
        ] as const;
        for (const line of [
          ...members.map((member) => `network create up --type=physical parent=none --target ${member}`),
          `network create up --type=physical ipv4.gateway=198.51.100.1/24 ipv4.routes=${vip}/32 ipv4.ovn.ranges=198.51.100.10-198.51.100.20`,
          'network create net1 --type=ovn network=up ipv4.address=10.3.0.1/24 ipv4.nat=true ipv6.address=none',
          'network create net2 --type=ovn network=none ipv4.address=10.4.0.1/24 ipv6.address=none',
          'network peer create net1 there net2',
          `network load-balancer create net1 ${vip} healthcheck=true`,
          ...backends.map(([address]) => `network load-balancer backend add net1 ${vip} b${address} ${address} 443`),
          'storage bucket create default photos --target m2',
          ...members.map((member) => `storage create fast btrfs size=256MiB --target ${member}`),
          'storage create fast btrfs',
        ])
          await lab.incus('m1', ...line.split(' '));
        // For a while after its restart, m1 lists m3 as online, but forwards no request to it.
        const volume = 'storage volume create fast data size=50MiB --target m3'.split(' ');
        await until(() => lab.incus('m1', ...volume).then(() => true), { what: 'm3 is available' });
        for (const [address, status] of backends) await lab.addBackend(subnet, address, 443, status);
        await lab.incus(
          'm1',
          'network',
          'load-balancer',
          'port',
          'add',
          'net1',
          vip,
          'tcp',
          '443',
          backends.map(([address]) => `b${address}`).join(),
        );
        const { errors, page } = await dump(config());
        expect(errors).toEqual([]);
        const findActive = (family: string, label: string, other: string) =>
          page
            .find(family)
            .filter(({ value }) => value === 1)
            .map(({ labels }) => [labels[label], labels[other]]);
        expect(findActive('incus_network_peer_state', 'target', 'state')).toEqual([['default/net2', 'pending']]);
        expect(findActive('incus_load_balancer_backend_state', 'backend', 'state')).toEqual(
          backends.map(([address, status]) => [`${address}:443`, status]),
        );
        expect(findActive('incus_bucket_info', 'bucket', 'member')).toEqual([['photos', 'm2']]);
        expect(page.value('incus_volume_size_bytes', { volume: 'data', member: 'm3' })).toBe(50 * 1024 * 1024);
        expect(page.value('incus_volume_used_bytes', { volume: 'data', member: 'm3' })).toBeGreaterThan(0);
      },
      DRILL_MS,
    );

  // Uses the peer of the previous test.
  if (release === '7') testCommands(clusteredIncus(release), [pendingPeer]);

  describe('a standalone server', () => {
    beforeAll(async () => void (await lab.startSingle()), DRILL_MS);
    // Incus 7 needs cgroup v2 for limits, which the lab's host may lack.
    if (release === '6')
      test('the usage of a container under a known load is what the kernel counts', () =>
        expectKnownLoad(standaloneIncus(release)));
    testCommands(standaloneIncus(release), [failedBoot]);
  });
}

describeLab('incus6', () => describe('Incus 6.0.4', () => describeRelease('6', false)));
describeLab('incus7', () => describe('Incus 7.0.2', () => describeRelease('7', true)));
