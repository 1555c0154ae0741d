import { expect, onTestFinished, test } from 'vitest';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { connect, type Rack } from '../lxd/connect.ts';
import { expectSameChanges, type Fields, readFixture } from './recorded-fault.ts';
import { linkFaults, memberFaults } from './tables/lxd.ts';

/** Returns the `metadata` of a response. */
// biome-ignore lint/suspicious/noExplicitAny: the responses are read without the types of the product.
type Get = (path: string) => Promise<any>;
type Item = Readonly<Record<string, string>>;
type ReadFields = (get: Get, member: string, name: string) => Promise<Fields>;

const recorded = (...paths: readonly string[]): Get => {
  const responses = Object.assign({}, ...paths.map((path) => JSON.parse(readFixture(path))));
  return async (path) => responses[path];
};

const memberStatus: ReadFields = async (get, member) => {
  const members: readonly Item[] = await get('/1.0/cluster/members?recursion=1');
  const { message, status } = members.find(({ server_name }) => server_name === member) ?? {};
  return { status, message: message?.replace(/\d.*/, '') };
};

const memberAndInstances: ReadFields = async (get, member, name) => {
  const instances: readonly (Item & { expanded_config?: Item })[] = await get(
    '/1.0/instances?recursion=1&all-projects=true',
  );
  const own = instances.filter(({ location }) => location === member);
  return {
    ...(await memberStatus(get, member, name)),
    'has a running instance': own.some(({ status }) => status === 'Running'),
    'all instances have an error and no configuration':
      own.length > 0 && own.every(({ expanded_config, status }) => status === 'Error' && !expanded_config),
    'is an origin': instances.some(({ expanded_config }) => expanded_config?.['volatile.evacuate.origin'] === member),
  };
};

/** The status in the list and on the member, and the warning about it. */
async function statusOf(get: Get, kind: string, member: string, nameAndProject: string, type: string): Promise<Fields> {
  const [name, project] = nameAndProject.split(' ');
  const inProject = project ? `&project=${project}` : '';
  const listed: readonly Item[] = await get(`/1.0/${kind}?recursion=1${inProject}`);
  const warnings: readonly Item[] = await get('/1.0/warnings?recursion=1');
  const warning = warnings.find((item) => item['type'] === type && item['location'] === member);
  return {
    'status in the list': listed.find((item) => item['name'] === name)?.['status'],
    'status on the member': (await get(`/1.0/${kind}/${name}?target=${member}${inProject}`)).status,
    warning: warning && `${warning['status']} ${warning['severity']}`,
  };
}

const network: ReadFields = (get, member, name) => statusOf(get, 'networks', member, name, 'Network unavailable');

const pool: ReadFields = async (get, member, name) => {
  const { total, used = 0 } = (await get(`/1.0/storage-pools/${name}/resources?target=${member}`)).space;
  const status = await statusOf(get, 'storage-pools', member, name, 'Storage pool unavailable');
  return { ...status, 'has a size': total > 0, 'is full': used / total > 0.97 };
};

/** By scenario: the fields, the member and the name of the pool or network in the demo, and the number of steps. */
const memberCases: Readonly<Record<string, readonly [ReadFields, member: string, name?: string, steps?: number]>> = {
  'member-dies': [memberAndInstances, 'langara'],
  'two-in-maintenance': [memberAndInstances, 'abydos'],
  // The instances of the recordings are on local storage, and those of the demo on Ceph.
  'evacuated-member-dies': [memberStatus, 'orilla', '', 2],
  'healed-alive': [memberStatus, 'langara', '', 2],
  'local-pool-full': [pool, 'abydos', 'local'],
  'local-pool-fails': [pool, 'orilla', 'local'],
  'network-fails': [network, 'langara', 'cdn web'],
};

/** Returns the fields before and after the first steps of a scenario. */
async function play(scenario: string, read: (rack: Rack) => Promise<Fields>, steps = 1): Promise<[Fields, Fields]> {
  const rack = await connect();
  onTestFinished(() => rack.part.close());
  const before = await read(rack);
  for (const { act } of findScenario(scenario).steps.slice(0, steps)) {
    act(rack.state);
    rack.clock.advance(600_000);
  }
  return [before, await read(rack)];
}

test.each(memberFaults)('$scenario changes the responses as in $bad', async ({ bad, good, scenario }) => {
  const [read, member, name = '', steps] = memberCases[scenario] ?? expect.unreachable();
  const real = (path: string) => read(recorded(path), scenario === 'healed-alive' ? 'm2' : 'm3', 'extra');
  const demo = await play(scenario, (rack) => read((path) => rack.get(path, 'abydos'), member, name), steps);
  expectSameChanges([await real(good), await real(bad)], demo);
});

async function linkFields(get: Get, bond: string, port: string): Promise<Fields> {
  const { cards } = (await get('/1.0/resources')).network;
  const described = cards.flatMap((card: { ports: Item[] }) => card.ports).find(({ id }: Item) => id === port);
  const bondState = await get(`/1.0/networks/${bond}/state`);
  return {
    'state of the port': (await get(`/1.0/networks/${port}/state`))?.state,
    link_detected: described.link_detected,
    'has a speed': 'link_speed' in described,
    'state of the bond': bondState.state,
    mii_state: bondState.bond.mii_state,
    legs: bondState.bond.lower_devices.length,
  };
}

/** By scenario: member, bond and port in the demo, and bond and port in the recording. */
const linkCases: Readonly<Record<string, readonly [string, string, string, string, string]>> = {
  'switch-leg-lost': ['abydos', 'bond-sw01', 'eno1', 'bond-sw01', 'eth1'],
  'link-lost': ['abydos', 'bond-mesh01', 'enp3s0f0', 'bond-sw01', 'eth1'],
  'switch-lost': ['langara', 'bond-sw01', 'eno1', 'bond-sw01', 'eth0'],
  'mesh-lost': ['orilla', 'bond-mesh02', 'enp3s0f1', 'bond-mesh02', 'eth4'],
};

const playLinks = (scenario: string) => {
  const [member, bond, port] = linkCases[scenario] ?? expect.unreachable();
  return play(scenario, (rack) => linkFields((path) => rack.get(path, member), bond, port));
};

test.each(linkFaults)('$scenario changes the responses as in $bad', async ({ bad, good, scenario }) => {
  const [, , , bond, port] = linkCases[scenario] ?? expect.unreachable();
  const real = (...paths: readonly string[]) => linkFields(recorded(...paths), bond, port);
  expectSameChanges([await real(good), await real(good, bad)], await playLinks(scenario));
});

test('LXD 5.0.2 describes a port and a bond without a carrier like the demo', async () => {
  const [, demo] = await playLinks('mesh-lost');
  expect(demo).toEqual(await linkFields(recorded('lxd-5.0.2/hosts/cables-pulled.json'), 'bond-mesh02', 'eth1'));
});
