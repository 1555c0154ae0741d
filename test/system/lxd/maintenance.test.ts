import { afterAll, beforeAll, expect, test } from 'vitest';
import { watch } from '../../sources/lxd/drill.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import {
  ask,
  type CertificateKind,
  killServer,
  lxc,
  lxdSource,
  moveInstances,
  type Server,
  startCluster,
  stopCluster,
} from '../../support/labs/lxd.ts';
import type { Page } from '../../support/labs/page.ts';
import { dump, type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const config = (kind: CertificateKind = 'client') => ({
  scrape_timeout: '20s',
  sources: { lxd: { ...lxdSource(['m1', 'm2'], kind), min_age: '0s', timeout: '20s' } },
});

const DRILL_MS = 180_000;

const maintenanceOf = (page: Page) => page.value('rackwatch_member_maintenance', { member: 'm3' });
const startOf = (page: Page) =>
  page.value('rackwatch_member_maintenance_start_timestamp_seconds', { member: 'm3' }) ?? 0;
const reachableOf = (page: Page, member: string) => page.value('rackwatch_member_reachable', { member });
const phaseOf = (page: Page) =>
  page.find('rackwatch_member_maintenance_phase', { member: 'm3' }).find(({ value }) => value === 1)?.labels.phase;
const countOf = (page: Page, action: string) =>
  page.value('rackwatch_lifecycle_events_total', { action }) ?? Number.NaN;
const isConnected = (page: Page) => page.value('lxd_events_connected');

/** Does not wait for the end, because LXD's client waits for an event that it can miss while a member is down. */
const restart = (server: Server, instance: string): Promise<string> =>
  lxc(server, 'query', '-X', 'PUT', '-d', '{"action":"restart","force":true}', `/1.0/instances/${instance}/state`);

interface RunningOperation {
  readonly description: string;
  readonly created_at: string;
}

/** The running operation with that description, according to LXD. */
async function findOperation(description: string): Promise<RunningOperation | undefined> {
  const operations = await ask<{ running?: RunningOperation[] }>('m1', '/1.0/operations?recursion=1');
  return operations.running?.find((operation) => operation.description === description);
}

/**
 * Delays the shutdown of a container until the returned function is called. On an idle machine, LXD otherwise moves it
 * between two scrapes.
 */
async function holdShutdown(project: string, name: string): Promise<() => void> {
  const { pid } = await ask<{ pid: number }>('m1', `/1.0/instances/${name}/state?project=${project}`);
  expect(pid).toBeGreaterThan(1);
  process.kill(pid, 'SIGSTOP');
  return () => process.kill(pid, 'SIGCONT');
}

describeLab('lxd', () => {
  let rackwatch: Rackwatch;
  let initialPage: Page;
  let startedAt = 0;
  let endedAt = 0;

  beforeAll(async () => {
    await startCluster();
    rackwatch = await startRackwatch(config());
    initialPage = await rackwatch.scrapeUntil(
      'the event stream is connected and every member responds',
      (page) => ['m1', 'm2', 'm3'].every((member) => reachableOf(page, member) === 1) && isConnected(page) === 1,
    );
  }, DRILL_MS);

  afterAll(async () => {
    await rackwatch?.stop();
    await stopCluster();
  });

  /**
   * Scrapes until the phase is `lastPhase`, and returns the phases of all pages.
   * @param onMove called when a page starts to show that instances are moving
   */
  async function phasesUntil(
    lastPhase: string | undefined,
    onMove: () => void,
    always: (page: Page) => void,
  ): Promise<(string | undefined)[]> {
    const phases: (string | undefined)[] = [];
    await watch(rackwatch, {
      what: `phase ${lastPhase}`,
      always: (page) => {
        const phase = phaseOf(page);
        if (phases.at(-1) !== phase || phases.length === 0) {
          phases.push(phase);
          if (phase === 'evacuating' || phase === 'restoring') onMove();
        }
        always(page);
      },
      done: (page) => phaseOf(page) === lastPhase && (lastPhase !== undefined || maintenanceOf(page) === 0),
    });
    return phases;
  }

  test('no member is in maintenance, and every instance is up', () => {
    expect(initialPage.find('rackwatch_member_maintenance').map(({ value }) => value)).toEqual([0, 0, 0]);
    expect(initialPage.find('rackwatch_member_maintenance_start_timestamp_seconds')).toEqual([]);
    expect(initialPage.find('rackwatch_instance_down').map(({ value }) => value)).toEqual([0, 0, 0, 0, 0, 0]);
    expect(initialPage.find('rackwatch_instance_expected_running').map(({ value }) => value)).toEqual([
      1, 1, 1, 1, 1, 1,
    ]);
    expect(initialPage.find('rackwatch_instance_displaced')).toEqual([]);
  });

  test(
    'an evacuation is visible from the start, with its start time in LXD',
    async () => {
      await lxc('m1', 'config', 'set', 'a3', 'cluster.evacuate=stop');
      const release = await holdShutdown('web', 'k3');
      await moveInstances('m3', 'evacuate');
      // LXD accepts the request, and starts a moment later.
      const operation = await until(() => findOperation('Evacuating cluster member'), {
        what: 'LXD reports the evacuation',
        everyMs: 20,
      });
      startedAt = Date.parse(operation.created_at) / 1000;
      // A response of LXD is shared by all cycles within a second.
      await rackwatch.scrapeUntil('the evacuation is reported', (page) => maintenanceOf(page) === 1);
      const phases = await phasesUntil('evacuated', release, (page) => {
        expect(maintenanceOf(page)).toBe(1);
        expect(startOf(page)).toBeCloseTo(startedAt, 2);
        expect(reachableOf(page, 'm3')).toBe(1);
      });
      endedAt = Date.now() / 1000;
      expect(phases).toEqual(['evacuating', 'evacuated']);
      // a3 stays on m3, and is stopped although it should run. k3 has moved, and runs on another member.
      const page = await rackwatch.scrapeUntil(
        'the events have arrived',
        (current) => countOf(current, 'instance-started') >= 1,
      );
      expect(countOf(page, 'instance-shutdown') - countOf(initialPage, 'instance-shutdown')).toBe(2);
      expect(countOf(page, 'instance-started') - countOf(initialPage, 'instance-started')).toBe(1);
      expect(page.value('rackwatch_instance_down', { name: 'a3', member: 'm3' })).toBe(1);
      expect(page.find('rackwatch_instance_down', { name: 'k3' }).map(({ value }) => value)).toEqual([0]);
      expect(page.find('rackwatch_instance_displaced')).toEqual([]);
    },
    DRILL_MS,
  );

  test(
    'a rackwatch that starts later also reports the evacuation, with a later start time, even with fewer permissions',
    async () => {
      for (const kind of ['client', 'restricted'] as const) {
        const { page } = await dump(config(kind));
        expect(maintenanceOf(page)).toBe(1);
        expect(phaseOf(page)).toBe('evacuated');
        // The time of the first event that proves the evacuation: the start of a moved instance.
        expect(startOf(page)).toBeGreaterThan(startedAt);
        expect(startOf(page)).toBeLessThanOrEqual(endedAt);
        // In LXD 5.0, a restricted certificate can read events.
        expect(isConnected(page)).toBe(1);
      }
    },
    DRILL_MS,
  );

  test(
    'the evacuated member is killed: it stays in maintenance, and is reported as offline until it returns',
    async () => {
      await killServer('m3');
      const always = (page: Page) => {
        expect(maintenanceOf(page)).toBe(1);
        expect(phaseOf(page)).toBe('evacuated');
        expect(startOf(page)).toBeCloseTo(startedAt, 2);
      };
      const page = await watch(rackwatch, {
        what: 'm3 is away',
        always,
        done: (current) =>
          reachableOf(current, 'm3') === 0 && current.value('lxd_instance_state', { name: 'a3', state: 'error' }) === 1,
      });
      expect(page.value('lxd_cluster_member_status', { member: 'm3', status: 'evacuated' })).toBe(1);
      expect(page.find('rackwatch_instance_down', { name: 'a3' })).toEqual([]);
      await startCluster();
      await watch(rackwatch, { what: 'm3 is back', always, done: (current) => reachableOf(current, 'm3') === 1 });
    },
    DRILL_MS,
  );

  test(
    'the event stream is closed: another member provides it, and later events are counted',
    async () => {
      try {
        await killServer('m1');
        const before = await watch(rackwatch, {
          what: 'the event stream is connected without m1',
          always: (page) => expect(maintenanceOf(page)).toBe(1),
          done: (page) => reachableOf(page, 'm1') === 0 && isConnected(page) === 1,
        });
        await until(() => restart('m2', 'a2'), { what: 'LXD accepts the request to restart a2 without m1' });
        await rackwatch.scrapeUntil('the restart is counted', (page) => {
          return countOf(page, 'instance-restarted') > countOf(before, 'instance-restarted');
        });
      } finally {
        await startCluster();
      }
      await rackwatch.scrapeUntil('m1 is back', (page) => reachableOf(page, 'm1') === 1);
    },
    DRILL_MS,
  );

  test(
    'a restore is visible until its end, and then everything is as before',
    async () => {
      const release = await holdShutdown('web', 'k3');
      // Rejected until LXD has finished the previous operation.
      await until(() => moveInstances('m3', 'restore'), { what: 'LXD accepts the request to restore m3' });
      let isOver = false;
      const phases = await phasesUntil(undefined, release, (page) => {
        if (isOver) expect(maintenanceOf(page)).toBe(0);
        isOver = maintenanceOf(page) === 0;
        if (!isOver) expect(startOf(page)).toBeCloseTo(startedAt, 2);
      });
      expect(phases.at(-2)).toBe('restoring');
      const page = await rackwatch.scrapeUntil(
        'every instance is up on its own member',
        (current) =>
          current.find('lxd_instance_info', { member: 'm3' }).length === 2 &&
          current.find('rackwatch_instance_down').every(({ value }) => value === 0),
      );
      expect(page.find('rackwatch_instance_displaced')).toEqual([]);
      expect(page.find('rackwatch_member_maintenance_start_timestamp_seconds')).toEqual([]);
    },
    DRILL_MS,
  );
});
