import * as fc from 'fast-check';
import { afterAll, expect, test, vi } from 'vitest';
import type { App } from '../../../src/app.ts';
import type { RackState } from '../../../src/demo/state.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { askAfterRead, openApp } from '../../preflight/watching.ts';
import { finish, retry, startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';

type Rack = typeof import('../../../src/demo/rack.ts');
type Pick = <T>(choices: readonly T[]) => T;
type Fault = (state: RackState, rack: Rack, pick: Pick) => unknown;

const RUNS_PER_SIZE = 20;

/** The demo chooses its size when its modules are loaded. */
async function loadDemo(members: number) {
  vi.resetModules();
  (await import('../../../src/demo/size.ts')).chooseRackSize({ members, instances: 63 });
  return { ...(await import('../../../src/demo/index.ts')), rack: await import('../../../src/demo/rack.ts') };
}

afterAll(() => void vi.resetModules());

const ordinals = [1, 2, 3];
const stop =
  (prefix: string): Fault =>
  (state, { instances }, pick) => {
    state.stop(pick(instances.filter(({ name }) => name.startsWith(prefix))));
  };

/** Faults of one kind, which together can leave a service with its last unit. */
const kinds: Readonly<Record<string, readonly Fault[]>> = {
  osds: [({ faults }, { osds }, pick) => faults.downOsds.add(pick(osds).id)],
  monitors: [({ faults }, { voters }, pick) => faults.downMonitors.add(pick(voters).name)],
  mds: [({ faults }, { voters }, pick) => faults.downMds.add(pick(voters).name)],
  databases: [
    ({ faults }, { voters }, pick) => faults.downDatabases.add(`OVN_Southbound/${pick(voters).name}`),
    ({ faults }, { voters }, pick) => faults.rejoinedDatabases.add(`OVN_Southbound/${pick(voters).name}`),
  ],
  routers: [stop('frr'), ({ faults }, _, pick) => faults.downDaemons.add(`frr${pick(ordinals)}/bgpd`)],
  dns: [stop('dns'), ({ faults }, _, pick) => faults.deadDnsServers.add(`infra/dns${pick(ordinals)}`)],
  balancers: [stop('haproxy'), ({ faults }, _, pick) => faults.deadBalancers.add(`haproxy${pick(ordinals)}`)],
  anycast: [stop('ntp')],
  backends: [stop('www'), stop('cdn')],
  tunnels: [({ faults }, { members }, pick) => faults.cutTunnels.add(`${pick(members).name}/${pick(members).name}`)],
  members: [(state, { members }, pick) => state.kill(pick(members).name)],
};

/** The services that work, according to the simulation itself. */
function listWorking(state: RackState, { instances, members, osds, voters }: Rack): readonly string[] {
  const { faults } = state;
  const has = (prefix: string, isDead: (name: string) => boolean = () => false) =>
    instances.some((one) => one.name.startsWith(prefix) && state.isRunning(one) && !isDead(one.name));
  const votes = (isDown: (name: string) => boolean) =>
    voters.filter(({ name }) => state.isReachable(name) && !isDown(name)).length;
  const hostsWithDownOsds = (deviceClass: string) =>
    members.filter(({ name }) =>
      osds.some(
        (osd) =>
          osd.member === name &&
          osd.deviceClass === deviceClass &&
          (faults.downOsds.has(osd.id) || !state.isReachable(name)),
      ),
    );
  const southboundSize = voters.length + faults.rejoinedDatabases.size;
  return Object.entries({
    routers: has('frr', (name) => faults.downDaemons.has(`${name}/bgpd`)),
    dns: has('dns', (name) => faults.deadDnsServers.has(`infra/${name}`)),
    haproxy: has('haproxy', (name) => faults.deadBalancers.has(name)),
    ntp: has('ntp'),
    monitors: votes((name) => faults.downMonitors.has(name)) > voters.length / 2,
    mds: votes((name) => faults.downMds.has(name)) > 0,
    southbound: votes((name) => faults.downDatabases.has(`OVN_Southbound/${name}`)) > southboundSize / 2,
    hdd: hostsWithDownOsds('hdd').length < 2,
    ssd: hostsWithDownOsds('ssd').length < 2,
  }).flatMap(([service, works]) => (works ? [service] : []));
}

/** The outages that the checks report, except those of single instances and servers. */
async function listOutages(app: App): Promise<readonly string[]> {
  await finish(app.read(app.deadline()));
  return findingsOf(app.verdict())
    .filter(({ state, thing }) => state === 'broken' && !/^(instance|server)\./.test(thing))
    .map(({ key }) => key);
}

/** Returns the answer. After a yes, the member is evacuated and lost. */
async function play(demo: Awaited<ReturnType<typeof loadDemo>>, pick: Pick): Promise<string> {
  startSimulatedTime();
  const { close, insights, sources, state } = await demo.startDemoRack(undefined, 6000);
  const eager = ['lxd', 'ceph', 'ovn', 'frr', 'dns', 'haproxy'].map((name) => [
    name,
    { ...sources[name], min_age: '0s', timeout: undefined },
  ]);
  const app = openApp({ sources: Object.fromEntries(eager), insights });
  try {
    await finish(app.read(app.deadline()));
    for (const kind of [pick(Object.values(kinds)), pick(Object.values(kinds))])
      for (let count = pick([0, 1, 2, 3]); count > 0; count--) pick(kind)(state, demo.rack, pick);
    const member = pick(demo.rack.members.slice(0, 4)).name;
    const { answer } = await finish(askAfterRead(app, member));
    if (answer !== 'yes') return answer;
    const [working, outages] = [listWorking(state, demo.rack), await listOutages(app)];
    if (state.isReachable(member)) state.evacuate(member);
    await retry(async () => expect(state.maintenance).toEqual([]));
    state.kill(member);
    expect(listWorking(state, demo.rack)).toEqual(working);
    // The discovery of services needs some time to follow the instances.
    await retry(async () => expect((await listOutages(app)).filter((key) => !outages.includes(key))).toEqual([]));
    return answer;
  } finally {
    await finish(app.close());
    await close();
    stopSimulatedTime();
  }
}

test.each([3, 4, 5])('with %i members and random faults, a yes never breaks a service', async (members) => {
  const demo = await loadDemo(members);
  const answers: string[] = [];
  const property = fc.property(
    fc.iterator(fc.noBias(fc.nat(9999)), { minLength: Number.POSITIVE_INFINITY }),
    async (numbers) => {
      answers.push(await play(demo, (choices) => choices[(numbers.next().value as number) % choices.length] as never));
    },
  );
  await fc.assert(property, { numRuns: RUNS_PER_SIZE, endOnFailure: true });
  const yes = answers.filter((answer) => answer === 'yes').length;
  process.stdout.write(`preflight with ${members} members: ${yes} of ${answers.length} answers are yes\n`);
  expect(new Set(answers)).toContain('no');
  expect(yes).toBeGreaterThan(RUNS_PER_SIZE / 5);
});
