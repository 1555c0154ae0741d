import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { cables } from '../../../src/insights/cables.ts';
import { redundancy } from '../../../src/insights/redundancy.ts';
import { survival } from '../../../src/insights/survival.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { finish, retry, startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';

let rack: DemoRack;
let app: App;

beforeAll(async () => {
  startSimulatedTime();
  rack = await startDemoRack();
  const settings = { min_age: '0s' };
  // Backends are rarely read and have their own test.
  const { haproxy: _, ...read } = rack.sources;
  const configured = Object.entries(read).map(([name, source]) => [name, { ...source, ...settings }]);
  const text = stringify({ sources: Object.fromEntries(configured), insights: rack.insights, scrape_timeout: '5m' });
  const insights = [redundancy, survival, cables];
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  app = new App({ config, sources, insights, log: createLogger('silent') });
});

afterAll(async () => {
  await finish(app.close());
  await finish(rack.close());
  stopSimulatedTime();
});

/** Samples of a family in one scrape: label values, and the value. */
async function scrape(family: string): Promise<Record<string, number>> {
  const page = Buffer.concat(await finish(app.scrape(app.deadline()))).toString('utf8');
  const samples = [...page.matchAll(new RegExp(`^${family}\\{(.*)\\} (\\S+)$`, 'gm'))];
  return Object.fromEntries(
    samples.map(([, labels = '', value]) => [
      labels.replaceAll(/\w+="([^"]*)"/g, '$1').replaceAll(',', ' '),
      Number(value),
    ]),
  );
}

const tolerated = 'rackwatch_redundancy_faults_tolerated';
const survives = 'rackwatch_survives_member_loss';

const pools = ['.mgr', 'lxd-hdd', 'lxd-ssd', 'lxd-cephfs_meta', 'lxd-cephfs_data'];
const networkIds = [4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15];
const anycast = ['203.0.113.53/32', '203.0.113.123/32', '203.0.113.80/32'];
const each = (component: string, names: readonly (string | number)[], value: number) =>
  Object.fromEntries(names.map((name) => [`${component}${name}`, value]));

/** Tolerated failures of every component. */
const shared = (isWhole: boolean) => ({
  ceph_mon: isWhole ? 1 : 0,
  ceph_mgr: isWhole ? 2 : 1,
  'ceph_mds lxd-cephfs': isWhole ? 2 : 1,
  ovn_nb: isWhole ? 1 : 0,
  ovn_sb: isWhole ? 1 : 0,
  lxd_voter: isWhole ? 1 : 0,
  ...each('ceph_osd_host ', pools, isWhole ? 1 : 0),
  ...each('ovn_gateway lxd-net', networkIds, isWhole ? 2 : 1),
  ...each('vrrp_backup 10/', ['172.17.0.1', '2001:db8:17::1'], isWhole ? 2 : 1),
  ...each('bgp_transit ', ['ipv4', 'ipv6'], 1),
  ...each('anycast_origin ', anycast, isWhole ? 2 : 1),
});

/** Without the only switch, only the mesh remains. */
const ofSwitch = {
  ...each('switch ', ['switch', 'wan', 'uplink', 'hosts', 'bmc'], 0),
  'psu sw01': 1,
  'fan sw01': 1,
};

const healthy = {
  ...shared(true),
  ...ofSwitch,
  ...each('bond_leg sw01 ', ['Po1', 'Po2', 'Po3'], 1),
  ...each('psu ', ['abydos', 'langara', 'orilla'], 1),
  ...each('fan ', ['abydos', 'langara', 'orilla'], 1),
  ...each('mesh_link ', ['abydos', 'langara', 'orilla'], 1),
  ...each('bond_leg abydos ', ['bond-sw01', 'bond-mesh01', 'bond-mesh02'], 1),
  ...each('bond_leg langara ', ['bond-sw01', 'bond-mesh01', 'bond-mesh02'], 1),
  ...each('bond_leg orilla ', ['bond-sw01', 'bond-mesh01', 'bond-mesh02'], 1),
};

/**
 * Each of the others has lost its bond to the dead member. The links of that member are unknown, and its BMC still
 * responds.
 */
const withoutOrilla = {
  ...shared(false),
  ...ofSwitch,
  ...each('bond_leg sw01 ', ['Po1', 'Po2'], 1),
  ...each('psu ', ['abydos', 'langara', 'orilla'], 1),
  ...each('fan ', ['abydos', 'langara'], 1),
  ...each('mesh_link ', ['abydos', 'langara'], 0),
  'bond_leg abydos bond-sw01': 1,
  'bond_leg abydos bond-mesh01': 1,
  'bond_leg abydos bond-mesh02': -1,
  'bond_leg langara bond-sw01': 1,
  'bond_leg langara bond-mesh01': -1,
  'bond_leg langara bond-mesh02': 1,
  ceph_mgr: 1,
};

const resources = ['memory', 'gateways', 'lxd_quorum', 'ceph_quorum', 'ovn_nb_quorum', 'ovn_sb_quorum'];
const availability = pools.map((pool) => `storage_availability ${pool}`);
const recovery = ['storage_recovery hdd', 'storage_recovery ssd'];

test('the next scrape shows the loss of a member in the whole redundancy ledger, and also its return', async () => {
  // OVN's servers are connected, and the switch is read, in parallel to the first scrapes.
  await retry(async () => expect(await scrape(tolerated)).toEqual(healthy));
  expect(await scrape(survives)).toEqual({
    ...each('abydos ', [...resources, ...availability], 1),
    ...each('langara ', [...resources, ...availability], 1),
    ...each('orilla ', [...resources, ...availability], 1),
    // Three hosts have no place for another copy of a host's data.
    ...each('abydos ', recovery, 0),
    ...each('langara ', recovery, 0),
    ...each('orilla ', recovery, 0),
  });

  rack.state.kill('orilla');
  // The BMC reports stopped fans a second later, and the switch is read in the background.
  const { 'fan orilla': _, 'bond_leg sw01 Po3': __, ...now } = await scrape(tolerated);
  expect(now).toEqual(withoutOrilla);
  const loss = await scrape(survives);
  const fragile = ['lxd_quorum', 'ceph_quorum', 'ovn_nb_quorum', 'ovn_sb_quorum', ...availability, ...recovery];
  expect(loss).toEqual({
    ...each('abydos ', ['memory', 'gateways'], 1),
    ...each('langara ', ['memory', 'gateways'], 1),
    ...each('abydos ', fragile, 0),
    ...each('langara ', fragile, 0),
    // Existing losses do not count again, and the memory of an absent member is unknown.
    ...each('orilla ', [...resources.filter((resource) => resource !== 'memory'), ...availability], 1),
  });

  rack.state.revive('orilla');
  // The connection to its databases has to be restored first, and its BMC needs time to detect the return.
  await retry(async () => expect(await scrape(tolerated)).toEqual(healthy));
});

test('both ends detect a cable in the wrong server', async () => {
  const wrong = async () => {
    const faults = Object.entries(await scrape('rackwatch_cable_fault'));
    return { known: faults.length, found: faults.flatMap(([labels, value]) => (value === 1 ? [labels] : [])) };
  };
  // Six legs with three faults.
  await retry(async () => expect(await wrong()).toEqual({ known: 18, found: [] }));
  findScenario('cable-swapped').steps[0]?.act(rack.state);
  const found = ['sw01 Gi1/0/4 orilla eno2 wrong_port'];
  await retry(async () => expect((await wrong()).found).toEqual(found));
  rack.state.resetAll();
});
