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

  // Incus 6.0 has no child networks.
  if (id === '107')
    describe('a child network', () => {
      const subnet = (address: string) => `ipv4.address=${address}/27 ipv4.nat=false ipv6.address=none`;
      const egressOf = async (...networks: string[]) => {
        const page = await rackwatch.scrape();
        return networks.map((network) => page.value('rackwatch_network_egress', { project: 'default', network }));
      };
      afterAll(async () => {
        await lab.incus('delete -f @kid');
        await lab.incus('project delete guest');
        for (const name of ['lower', 'idle', 'upper']) await lab.incus(`network delete ${name}`);
      });

      test('is no fault, even if its parent is shared, and has a name and a path without an instance', async () => {
        const lines = [
          `network create upper --type ovn network=UPLINK ${subnet('203.0.113.129')}`,
          `network create lower --type ovn parent=upper ${subnet('203.0.113.161')}`,
          'network create idle --type ovn parent=upper ipv4.address=10.10.5.1/24 ipv4.nat=true ipv6.address=none',
          'project create guest -c features.networks=true -c restricted=true -c restricted.networks.access=upper',
          'launch bb @kid -n lower --target m2',
          'network forward create lower 203.0.113.11 target_address=203.0.113.162',
        ];
        expect(await faultsDuring(lines)).toEqual([]);
        expect((await rackwatch.scrape()).value('ovn_network_info', { lxd_network: 'idle' })).toBe(1);
        expect(await egressOf('upper', 'lower', 'idle')).toEqual([1, 1, 1]);
      });

      test('is cut off without its route, unlike its parent', async () => {
        const setFilter = async (prefix: '' | 'no ') => {
          const lines = [11, 12, 13].map((host) => `${prefix}neighbor 10.197.107.${host} prefix-list lower in`);
          await lab.vtysh('configure', 'router bgp 65000', 'address-family ipv4', ...lines);
          await lab.vtysh('clear bgp * soft in');
        };
        const rules = ['deny 203.0.113.160/27', 'permit any'];
        await lab.vtysh('configure', ...rules.map((rule, index) => `ip prefix-list lower seq ${index + 1} ${rule}`));
        await setFilter('');
        await waitForFault(rackwatch, 'PrefixUnreachable prefix.203.0.113.160/27');
        expect(await egressOf('upper', 'lower')).toEqual([1, 0]);
        await setFilter('no ');
        await waitForFault(rackwatch, undefined);
      });

      test('has a port that stays up without flows if its instance restarts while ovn-controller hangs', async () => {
        lab.signal('m2', 'SIGSTOP');
        try {
          await lab.incus('restart -f @kid');
          await waitForFault(rackwatch, 'OvnPortDown nic.default.n107-kid.eth0', 'not installed');
          expect((await rackwatch.scrape()).value('ovn_port_up', { name: 'n107-kid' })).toBe(1);
        } finally {
          lab.signal('m2', 'SIGCONT');
        }
        await waitForFault(rackwatch, undefined);
      });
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
