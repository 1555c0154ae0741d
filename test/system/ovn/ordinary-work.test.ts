import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { OvnClusterId } from '../../support/labs/incus.ts';
import { incusOvnLab, readFaults, waitForFault } from '../../support/labs/incus-ovn.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const onEachMember = (line: string): string[] => ['m1', 'm2', 'm3'].map((member) => `${line} --target ${member}`);
const network = (name: string, number: number, uplink = 'UPLINK') =>
  `network create ${name} --type ovn network=${uplink} ipv4.address=10.10.${number}.1/24 ipv4.nat=true ipv6.address=none`;
const anycast = '-d eth0,ipv4.routes.external=203.0.113.53/32';

/** Commands of `incus`. Each kind of work starts where the previous one has ended. A cluster cannot rename networks. */
const work: Readonly<Record<string, readonly string[]>> = {
  'create networks, a project, pools and volumes': [
    network('core', 1),
    network('isolated', 2, 'none'),
    'profile device set default eth0 network=core',
    'project create shop -c features.networks=true -c features.images=false',
    `${network('default', 3)} --project shop`,
    ...onEachMember('network create incbr1'),
    'network create incbr1 ipv4.address=10.10.4.1/24 ipv4.nat=false ipv6.address=none',
    ...onEachMember('storage create spare dir'),
    'storage create spare dir',
    'storage volume create spare data --target m1',
  ],
  'create instances, a forward and a load balancer': [
    `launch bb @ns1 --target m1 ${anycast}`,
    `launch bb @ns2 --target m2 ${anycast}`,
    'launch bb @www --project shop -s default -n default --target m3',
    'launch bb @boot -c boot.autostart=true --target m3',
    'network forward create default 203.0.113.10 target_address=10.10.3.2 --project shop',
    'network load-balancer create core 203.0.113.20',
    'network load-balancer backend add core 203.0.113.20 ns1 10.10.1.2 80',
    'network load-balancer port add core 203.0.113.20 tcp 80 ns1',
  ],
  copy: [
    'copy @ns1 @ns3 --stateless',
    'copy @boot @boot2 --stateless',
    'storage volume copy spare/data spare/data2 --target m1 --destination-target m1',
  ],
  'stop, rename and move': [
    'stop -f @ns2',
    'rename @ns2 @ns4',
    'move @ns4 --target m3',
    'start @ns4',
    'restart -f @ns1',
    'move @ns3 --storage spare',
    'stop -f @www --project shop',
    'storage volume rename spare data2 data3 --target m1',
    'project create empty',
    'project rename empty vacant',
  ],
};

const deletions: readonly string[] = [
  'network forward delete default 203.0.113.10 --project shop',
  'network load-balancer delete core 203.0.113.20',
  'delete @www --project shop',
  ...['ns3', 'ns4', 'boot', 'boot2'].map((name) => `delete -f @${name}`),
  'network delete default --project shop',
  ...['isolated', 'incbr1'].map((name) => `network delete ${name}`),
  ...['data', 'data3'].map((name) => `storage volume delete spare ${name} --target m1`),
  'storage delete spare',
  ...['shop', 'vacant'].map((name) => `project delete ${name}`),
];

function describeCluster(id: OvnClusterId): void {
  const lab = incusOvnLab(id);
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    await lab.start();
    rackwatch = await startRackwatch({ scrape_timeout: '40s', sources: lab.sources({ controlSockets: true }) });
    await waitForFault(rackwatch, undefined);
  });
  afterAll(async () => {
    await rackwatch?.stop();
    await lab.stop();
  });

  /** Returns the faults of all scrapes during the commands, and until no finding awaits its confirmation. */
  async function faultsDuring(lines: readonly string[]): Promise<readonly string[]> {
    const seen = new Set<string>();
    const look = async (when: string) => {
      for (const { check, text } of await readFaults(rackwatch)) seen.add(`${when}: ${check}: ${text}`);
    };
    for (const line of lines) {
      let isDone = false;
      const command = lab.incus(line).finally(() => {
        isDone = true;
      });
      await Promise.all([command, until(() => look(line).then(() => isDone), { what: line, timeoutMs: 300_000 })]);
    }
    const isSettled = async () => (await rackwatch.scrape()).find('rackwatch_finding').length === 0;
    await until(() => look('afterwards').then(async () => seen.size > 0 || isSettled()), {
      what: 'no finding is left',
    });
    return [...seen];
  }

  test.each(Object.entries(work))('%s: the cluster is never degraded', async (_, lines) => {
    expect(await faultsDuring(lines)).toEqual([]);
  });

  test('networks without a running instance have their names, and a stopped copy is no anycast origin', async () => {
    const page = await rackwatch.scrape();
    const names = page.find('ovn_network_info').map(({ labels }) => `${labels['project']}/${labels['lxd_network']}`);
    expect(names.toSorted()).toEqual(['default/core', 'default/isolated', 'shop/default']);
    expect(page.value('rackwatch_network_egress', { project: 'shop', network: 'default' })).toBe(1);
    expect(page.value('rackwatch_redundancy_expected', { component: 'anycast_origin' })).toBe(2);
    expect(await (await fetch(`${rackwatch.url}/rack`)).text()).toContain('shop/default');
  });

  test('delete: the cluster is never degraded, and nothing is missing', async () => {
    expect(await faultsDuring(deletions)).toEqual([]);
    const page = await rackwatch.scrape();
    expect(page.find('rackwatch_expected_missing')).toEqual([]);
    expect(page.value('rackwatch_expected_things', { kind: 'gateway' })).toBe(1);
    expect(page.value('ovn_nb_cfg')).toBe(0);
  });

  test('the gateway of a network that Incus still lists is missing if it is removed from OVN', async () => {
    const [router = ''] = /incus-net\d+-lr/.exec(await lab.nbctl('lr-list')) ?? [];
    await lab.nbctl('lr-del', router);
    const key = `ExpectedMissing missing.ovn.ovn.gateway.cr-${router}-lrp-ext`;
    const faults = await waitForFault(rackwatch, key);
    expect(faults.find((fault) => fault.key === key)?.text).toContain('default/core');
  });
}

describeLab('incus ovn', () => describe('Incus 6.0.4', () => describeCluster('106')));
describeLab('incus ovn', () => describe('Incus 7.0.2', () => describeCluster('107')));
