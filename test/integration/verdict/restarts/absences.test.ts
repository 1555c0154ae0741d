import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import { findScenario } from '../../../../src/demo/scenarios/index.ts';
import { MINUTE_MS } from '../../../../src/engine/units.ts';
import { findingsOf } from '../../../../src/verdict/incidents/verdict.ts';
import { cluster } from '../../../checks/probes/cluster.ts';
import type { ObservedCluster } from '../../../insights/targets.ts';
import { disk, host } from '../../../sources/node/hosts.ts';
import { temporaryFile } from '../../../support/temporary.ts';
import { start, viewsOf } from '../../../verdict/assessing.ts';
import { interruptions, Twins } from '../../../verdict/restarts/twins.ts';
import { ceph, instance, lxd } from '../../../verdict/small-cluster.ts';

/** A service that reads given facts once a minute. */
class Service {
  readonly file = temporaryFile('state.json');
  evaluator = start(this.file);
  nowMs = 1e12;
  maxAgeMs = 3 * MINUTE_MS;
  #firstReadMs: number | undefined;

  /** @returns the faults, each with its state and its start */
  read(observed: ObservedCluster, times = 1, pending: ObservedCluster = {}): readonly string[] {
    for (let count = 0; count < times; count++) {
      this.nowMs += MINUTE_MS;
      this.#firstReadMs ??= this.nowMs;
      const ages = { watchedMs: this.nowMs - this.#firstReadMs, maxAgeMs: this.maxAgeMs };
      const views = [...viewsOf(structuredClone(observed)), ...viewsOf(pending, true)].map((view) => ({
        ...view,
        ...ages,
      }));
      this.evaluator.update(views, this.nowMs);
    }
    const faults = findingsOf(this.verdict).filter((one) => one.state !== 'info' && !one.awaitsFirstRead);
    return faults.map(({ check, sinceMs, state }) => `${check} ${state} ${sinceMs}`);
  }

  get verdict() {
    return this.evaluator.records.latest?.verdict ?? expect.unreachable();
  }

  /** Like `kill -9`. */
  restart(minutes = 0): void {
    this.nowMs += minutes * MINUTE_MS;
    this.#firstReadMs = undefined;
    this.evaluator = start(this.file);
  }

  /** Release 0.6 has stored no counts. */
  upgrade(): void {
    const { atMs, verdict } = JSON.parse(readFileSync(`${this.file}.verdict`, 'utf8'));
    writeFileSync(`${this.file}.verdict`, JSON.stringify({ atMs, verdict }));
    this.restart();
  }
}

const restarted = (count: number, atMs: number, more = {}): ObservedCluster => {
  const instances = [instance('web', 'a', { lastUsedAt: atMs / 1000, ...more })];
  return { lxd: [{ target: 'instances', facts: { instances, restarts: new Map([['p/web', count]]) } }] };
};

function startLoop() {
  const service = new Service();
  const results = [0, 1, 2, 3, 4, 5].map((count) => service.read(restarted(count, service.nowMs), 4));
  const before = results.at(-1);
  expect(before).toEqual([expect.stringContaining('InstanceRestartLoop degraded')]);
  return { before, service };
}

describe.each([
  ['a restart', (service: Service) => service.restart()],
  ['two hours without rackwatch', (service: Service) => service.restart(120)],
  ['an upgrade', (service: Service) => service.upgrade()],
])('after %s', (_, interrupt) => {
  test('a restart loop goes on, and ends within its window', () => {
    const { before, service } = startLoop();
    interrupt(service);
    for (let count = 0; count < 9; count++) expect(service.read(restarted(count, service.nowMs), 4)).toEqual(before);
    expect(service.evaluator.records.history.entries).toHaveLength(1);
    expect(service.read(restarted(8, service.nowMs), 30)).toEqual([]);
  });

  test('the loop of an instance that its owner has stopped ends at once', () => {
    const { service } = startLoop();
    interrupt(service);
    expect(service.read(restarted(0, service.nowMs, { state: 'stopped', lastPowerRunning: false }))).toEqual([]);
  });

  const writes = (completedWrites: number, ...checks: string[]) =>
    ceph([], checks, { completedWrites, unreported: [{ subject: 'monitors_word', metrics: [] }] });
  const northd = (northdProgress: number | 'done') => ({ ovn: [{ facts: { northdProgress } }] });

  test.each([
    ['CephPaused', writes(1), writes(2, 'OSDMAP_FLAGS')],
    ['OvnNorthdStuck', northd('done'), northd(7)],
  ])('%s goes on, and the first read shows its repair', (check, healthy, faulty) => {
    const service = new Service();
    service.read(healthy);
    const before = service.read(faulty, 5);
    expect(before).toContainEqual(expect.stringContaining(`${check} broken`));
    interrupt(service);
    for (let minute = 0; minute < 12; minute++) expect(service.read(faulty)).toEqual(before);
    interrupt(service);
    expect(service.read(healthy)).toEqual([]);
  });

  test('headline, card, finding and history have the start of the first sign, also if the clock is then set', () => {
    const service = new Service();
    const withState = (state: string) => ({ instances: [instance('web', 'b', { state })] });
    service.read(lxd(withState('running')));
    service.read(lxd(withState('error')));
    const firstSignMs = service.nowMs;
    const offline = lxd(withState('error'), { b: 'offline' });
    service.read(offline, 2);
    interrupt(service);
    service.read(offline);
    service.evaluator.followClock(60 * MINUTE_MS);
    service.nowMs += 60 * MINUTE_MS;
    service.read(offline);
    const [card] = service.verdict.groups;
    const lines = service.evaluator.records.history.entries.map(({ fromMs }) => fromMs);
    expect(card?.cause.check).toBe('MemberOffline');
    expect([service.verdict.sinceMs, card?.sinceMs, card?.cause.sinceMs, ...lines]).toEqual(Array(4).fill(firstSignMs));
  });

  test('a probe keeps losing requests until it has had enough clean rounds', () => {
    const service = new Service();
    const before = service.read(cluster({ results: [{ lossesAtMs: [1, 2, 3, 4] }] }));
    expect(before).toEqual([expect.stringContaining('ProbeLosingRequests')]);
    interrupt(service);
    expect(service.read(cluster({ results: [] }))).toEqual(before);
    expect(service.read(cluster({ results: [{ mayLackLosses: true }] }), 5)).toEqual(before);
    expect(service.read(cluster())).toEqual([]);
  });
});

test('a loop ends at once if the instance has run for the whole absence', () => {
  const { service } = startLoop();
  const lastStartMs = service.nowMs;
  service.restart(120);
  expect(service.read(restarted(0, lastStartMs))).toEqual([]);
  expect(service.read(restarted(1, service.nowMs))).toEqual([]);
});

test('a fault is shown while its source has not been read again', () => {
  const service = new Service();
  const before = service.read(ceph([1]));
  expect(before).toContainEqual(expect.stringContaining('CephOsdDown'));
  service.restart();
  expect(service.read({}, 1, ceph())).toEqual(before);
});

test('the fault of a machine whose agent is silent stays for the configured stale_after', () => {
  const service = new Service();
  service.maxAgeMs = 10 * MINUTE_MS;
  const instances = [instance('vm', 'a', { kind: 'virtual-machine' })];
  const memoryWithoutCache = [{ project: 'p', name: 'vm', bytes: 99, totalBytes: 100 }];
  const before = service.read(lxd({ instances, memoryWithoutCache }), 5);
  const silent = lxd({ instances, memoryWithoutCache: [], withoutAgent: ['p/vm'] });
  expect(service.read(silent, 10)).toEqual(before);
  expect(service.read(silent)).toEqual([expect.stringContaining('InstanceMemoryExhausted unknown')]);
});

const withDisk = (isReadOnly: boolean) => ({
  node: [{ target: 'a', facts: host({ hostFilesystems: [disk({ isReadOnly })] }) }],
});

test('a slow source neither keeps the repaired fault of another, nor moves the start of a new one', () => {
  const service = new Service();
  service.read({ ...ceph([1]), ...withDisk(false) });
  service.restart();
  const first = service.read(ceph([2]), 1, withDisk(false));
  expect(first).toEqual([`CephOsdDown degraded ${service.nowMs}`]);
  expect(service.read({ ...ceph([2]), ...withDisk(false) })).toEqual(first);
});

test('a member that falls silent does not keep the repaired fault of another', () => {
  const service = new Service();
  const withC = (up: boolean) => ({ lxd: [...(lxd().lxd ?? []), { target: 'c', up, facts: {} }] });
  service.read({ ...withC(true), ...withDisk(false) });
  expect(service.read({ ...withC(true), ...withDisk(true) }).join()).toContain('HostDiskReadOnly');
  service.restart();
  expect(service.read({ ...withC(false), ...withDisk(false) }).join()).not.toContain('HostDiskReadOnly');
});

test('a kill for lack of memory during a restart is reported', async () => {
  const twins = await Twins.start({ lxd: {} });
  onTestFinished(() => twins.close());
  await twins.readAfter(0);
  await twins.interrupted.interrupt('kill', async () => findScenario('out-of-memory').steps[0]?.act(twins.rack.state));
  await twins.readAfter(30);
  expect(twins.interrupted.app.verdict().headline).toContain('has run out of memory');
});

test('a daemon that was down before the restart does not keep the repaired fault of another', () => {
  const service = new Service();
  const resolvers = (...answering: readonly boolean[]) => ({
    unbound: answering.map((answers, index) => {
      const name = `dns${index}`;
      return { target: name, facts: { answers, service: { project: 'p', name, member: '' } } };
    }),
  });
  const countDown = (faults: readonly string[]) => faults.filter((fault) => fault.startsWith('UnboundDown')).length;
  expect(countDown(service.read(resolvers(false, false, true)))).toBe(2);
  service.restart();
  expect(countDown(service.read(resolvers(false, true, true)))).toBe(1);
});

test.each(interruptions)('a worn drive stays one fault after a %s while Ceph is silent', async (kind) => {
  const twins = await Twins.start({ bmc: {}, ceph: {} });
  onTestFinished(() => twins.close());
  const listFaults = () =>
    findingsOf(twins.interrupted.app.verdict())
      .filter(({ part }) => part === 'hardware')
      .map(({ cause, key, sinceMs }) => ({ cause, key, sinceMs }));
  findScenario('drive-worn').steps[0]?.act(twins.rack.state);
  for (const seconds of [0, 60, 60]) await twins.readAfter(seconds);
  const before = listFaults();
  expect(before.map(({ key }) => key.split(' ')[0])).toEqual(['DriveWornOut', 'BmcDriveUnhealthy']);
  twins.silentSource = 'ceph';
  await twins.interrupted.interrupt(kind, async () => undefined);
  for (const seconds of [10, 300]) {
    await twins.readAfter(seconds);
    expect(listFaults()).toEqual(before);
  }
});
