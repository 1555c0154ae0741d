import { expect, onTestFinished, test, vi } from 'vitest';
import { factsView } from '../../../src/engine/insight.ts';
import type { Snapshot } from '../../../src/engine/snapshot.ts';
import { listVolumes } from '../../../src/model/storage/volumes.ts';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { InstanceReader } from '../../../src/protocols/lxd/instance-reader.ts';
import { listOutlooks } from '../../../src/report/spaces.ts';
import { readLxd } from '../../../src/usage/read-lxd.ts';
import { viewOf } from '../../insights/targets.ts';
import { createRecords } from '../../ui/render.ts';
import { watch } from '../../verdict/assessing.ts';
import { observe } from '../../verdict/events/observing.ts';
import { ofMachine } from '../../verdict/instances/recordings.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';
import { collectOnce } from './collect.ts';
import { cluster } from './fake-cluster.ts';

const WITH_AGENT = 'incus-6.0.4/agent-buffers-full';

/** The facts and samples of a member with these metrics, and the values that the pages get. */
async function read(metrics: string) {
  const { facts, page, views } = await collectOnce({
    ...cluster,
    '/1.0/instances?recursion=2&all-projects=true': JSON.parse(ofMachine(WITH_AGENT, 'instances.json')),
    '/1.0/metrics?target=m1': metrics.replaceAll('incus_', 'lxd_'),
  });
  const values: Record<string, number | undefined> = {};
  readLxd(
    views.find(({ target }) => target === 'm1')?.snapshot as Snapshot,
    {
      increase: () => undefined,
      gauge: (measure, _, value) => Object.assign(values, { [measure]: value }),
      counter(measure, _, { total }) {
        values[measure] = total;
        return 1;
      },
    },
    factsView(views),
  );
  return { facts: facts['m1'], page, values };
}

test.each([
  ...['no-agent', 'no-agent-page-cache-full', 'no-agent-cpu-busy', 'agent-stopped', 'paused', 'kernel-panic'].map(
    (state) => `incus-6.0.4/${state}`,
  ),
  ...['incus-7.0.2/no-agent-cache-full-cpu-busy', 'incus-7.0.2/no-agent-memory-alarm', 'lxd-5.0.2/agent-just-started'],
])('%s: CPU and memory are unknown', async (state) => {
  const { facts, page, values } = await read(ofMachine(state, 'metrics.prom'));
  expect(facts).toMatchObject({ withoutAgent: ['default/vm1'], memoryWithoutCache: [] });
  expect(['instanceCpu', 'instanceMemory', 'serverCpu'].filter((measure) => values[measure] !== undefined)).toEqual([]);
  expect(values['instanceRead']).toBe(0);
  expect(page).toMatch(/^lxd_cpu_seconds_total.*mode="system".* [1-9]/m);
});

test('with an agent, the memory is that of the guest', async () => {
  const { values } = await read(ofMachine(WITH_AGENT, 'metrics.prom'));
  const mib = (field: string) =>
    Number(new RegExp(`${field}: *(\\d+)`).exec(ofMachine(WITH_AGENT, 'guest-meminfo.txt'))?.[1]) / 1024;
  expect(Number(values['instanceMemory']) / 2 ** 20).toBeCloseTo(mib('MemTotal') - mib('MemAvailable'), 0);
});

test.each([
  ['/srv/data.img\n', ['/', '/run']],
  ['two\nlines', ['/run']],
])('the device %j hides no other file system', async (device, expected) => {
  const metrics = ofMachine(WITH_AGENT, 'metrics.prom').replaceAll('/dev/sda', device).replaceAll('tmpfs', 'xfs');
  expect((await read(metrics)).facts?.filesystems?.map(({ mountOrDevice }) => mountOrDevice)).toEqual(expected);
});

test('the state is read again as soon as the metrics show that the agent is silent', async () => {
  let listed = JSON.parse(ofMachine(WITH_AGENT, 'instances.json'));
  const api = { ages: {}, members: [], get: async (path: string) => (path === '/1.0/instances' ? listed : listed[0]) };
  const reader = new InstanceReader();
  const options = { signal: new AbortController().signal, timeoutMs: 60_000, onStateFailure: () => undefined };
  const processesWith = async (hasAgent: boolean) => {
    reader.compareAgents(new Map([['default/vm1', hasAgent]]));
    return (await reader.read(api as never, options))[0]?.state?.processes;
  };
  await processesWith(true);
  listed = JSON.parse(ofMachine('incus-6.0.4/agent-stopped', 'instances.json'));
  expect([await processesWith(true), await processesWith(false)]).toEqual([5, -1]);
});

test.each([[['p/vm']], [[]]])('the page names the missing agent: %j', (withoutAgent) => {
  const { page } = observe().read(lxd({ instances: [instance('vm', 'a', { kind: 'virtual-machine' })], withoutAgent }));
  expect(JSON.stringify(page('/instances/p/vm')).includes('Install and start the LXD or Incus agent')).toBe(
    withoutAgent.length > 0,
  );
});

test.each([
  [undefined, 0],
  ['/data', 1],
])('a volume of a virtual machine with the path %s has %d forecasts', (path, count) => {
  const disks = [{ project: 'p', name: 'vm', mountOrDevice: 'd', usedBytes: 9, sizeBytes: 10, isUpperBound: true }];
  const attachments = [
    { instance: 'p/vm', device: 'd', path, volume: { project: 'p', pool: 'z', name: 'v', member: '' } },
  ];
  const volumes = listVolumes(viewOf(lxd({ disks, attachments, pools: [{ name: 'z', driver: 'zfs' }] })));
  expect([volumes.length, listOutlooks(createRecords().archive, volumes, 0).length]).toEqual([1, count]);
});

const machine = instance('vm', 'a', { kind: 'virtual-machine', memoryLimitBytes: 2 ** 29 });
const ofGuest = { project: 'p', name: 'vm' };

test.each([
  { filesystems: [{ ...ofGuest, mountOrDevice: '/', usedBytes: 99, sizeBytes: 100 }] },
  { memoryWithoutCache: [{ ...ofGuest, bytes: 99, totalBytes: 100 }] },
])('a silent agent does not end the fault of %j', (facts) => {
  const pass = watch();
  const silent = lxd({ instances: [machine], withoutAgent: ['p/vm'] });
  const verdicts = [
    pass(lxd({ instances: [machine], ...facts }), 5),
    pass(silent),
    pass(silent, 10),
    pass(lxd({ instances: [machine] })),
  ];
  expect(verdicts.map(({ state }) => state)).toEqual(['degraded', 'degraded', 'unknown', 'ok']);
});

const SERVER_SAMPLES = '# TYPE lxd_uptime_seconds counter\nlxd_uptime_seconds 9\n# EOF\n';

/** Collects a member whose only instance runs, and is not in its metrics. Incus 7.6 omits a machine whose agent hangs. */
function collectOmitted(type: string, metrics: string, isRestricted: boolean) {
  vi.spyOn(LxdCluster.prototype, 'isRestrictedToProjects').mockResolvedValue(isRestricted);
  const [recorded] = JSON.parse(ofMachine('incus-6.0.4/agent-stopped', 'instances.json'));
  const listed = { ...recorded, type, location: 'm1', last_used_at: '2020-01-01T00:00:00Z' };
  onTestFinished(() => void vi.restoreAllMocks());
  return collectOnce({
    ...cluster,
    '/1.0/instances?recursion=2&all-projects=true': [listed],
    '/1.0/instances?recursion=1&all-projects=true': [listed],
    '/1.0/projects?recursion=1&target=m1': [{ name: 'default' }],
    '/1.0/metrics?target=m1': metrics,
    '/1.0/metrics?project=default&target=m1': metrics,
  });
}

test.each([
  ['virtual-machine', SERVER_SAMPLES, false, undefined],
  ['virtual-machine', '# EOF\n', true, undefined],
  ['container', SERVER_SAMPLES, false, 'unavailable'],
  ['container', '# EOF\n', false, 'unavailable'],
  ['container', '# EOF\n', true, 'forbidden'],
])('a %s that is missing in %j, with restricted=%s, gives the error %s', async (type, metrics, isRestricted, code) => {
  const { failures, page } = await collectOmitted(type, metrics, isRestricted);
  expect(failures['m1 native']?.code).toBe(code);
  expect(page.match(/^lxd_uptime_seconds.*member="m1"/gm) ?? []).toHaveLength(metrics === SERVER_SAMPLES ? 1 : 0);
});

test('a machine without samples lacks an agent at once, so that its faults do not end', async () => {
  const compare = vi.spyOn(InstanceReader.prototype, 'compareAgents');
  const { facts } = await collectOmitted('virtual-machine', SERVER_SAMPLES, false);
  expect(facts['m1']?.withoutAgent).toEqual(['default/vm1']);
  expect(compare).toHaveBeenCalledWith(new Map([['default/vm1', false]]));
});
