import type { ServerResponse } from 'node:http';
import { afterEach, describe, expect, test } from 'vitest';
import { type RedfishFake, startRedfish } from '../../../fakes/bmc/redfish.ts';
import { withFastTimers } from '../../../fast-timers.ts';
import { isBad, partsOf, read, withCritical } from './redfish-parts.ts';
import { type Tree, trees } from './redfish-trees.ts';

let running: RedfishFake | undefined;
afterEach(() => running?.close());

async function start(tree: Tree): Promise<RedfishFake> {
  running = await startRedfish({ cycleMs: 60_000 }, undefined, tree);
  return running;
}

const names = Object.keys(trees);

describe.each(names)('%s', (name) => {
  const tree = trees[name] as Tree;
  const parts = partsOf(tree);

  test('is read without errors, and shows each part once', async () => {
    const { failures, lines } = await read(await start(tree));
    expect(failures).toEqual([]);
    expect(lines.filter(isBad)).toEqual([]);
    const keys = lines.map((line) => line.replace(/ \S+$/, ''));
    expect(new Set(keys).size).toBe(keys.length);
    const healthyParts = lines.filter((line) => /state="ok"\} 1$/.test(line) || /^bmc_psu_failed\{.*\} 0$/.test(line));
    expect(healthyParts).toHaveLength(parts.length);
  });

  test.each(parts.map(({ keys, path }) => [`${path} ${keys.join('.')}`, path, keys] as const))(
    'detects a critical state: %s',
    async (_, path, keys) => {
      const { lines } = await read(await start(withCritical(tree, path, keys)));
      expect(lines.filter(isBad)).toHaveLength(1);
    },
  );

  const faults: readonly (readonly [string, (response: ServerResponse) => void])[] = [
    ['500', (response) => void response.writeHead(500).end('{}')],
    ['garbage', (response) => void response.end('{"Members":[{}')],
    ['silence', () => undefined],
  ];

  test.each(faults)('%s at any path only affects this resource and those below it', async (faultName, fault) => {
    const healthyFake = await start(tree);
    const healthy = (await read(healthyFake)).lines;
    const paths = [...new Set(healthyFake.log.map((line) => line.replace('GET ', '')))];
    await healthyFake.bmc.close();
    const innerPaths = paths.filter((path) => path !== '/redfish/v1/');
    for (const path of faultName === 'silence' ? selectPaths(innerPaths) : innerPaths) {
      await running?.close();
      running = await startRedfish({ cycleMs: 60_000, requestTimeoutMs: 2000 }, undefined, tree);
      running.faults.set(path, fault);
      const bmc = running;
      const { failures, lines } = await (faultName === 'silence' ? withFastTimers(() => read(bmc)) : read(bmc));
      expect(failures.join(), path).toContain(path);
      expect(lines).toContain('bmc_up{member="abydos",protocol="redfish"} 1');
      const lost = healthy.filter((line) => !lines.includes(line));
      expect([path, lost.filter((line) => !mayBeLost(line, path))]).toEqual([path, []]);
    }
  });
});

test.each([405, 501])('a service root that returns %i is unsupported', async (status) => {
  const { bmc, faults } = await start(trees['idrac'] as Tree);
  faults.set('/redfish/v1/', (response) => void response.writeHead(status).end('{}'));
  await expect(bmc.sensors(AbortSignal.timeout(60_000))).rejects.toMatchObject({ code: 'unsupported' });
});

test('network ports, power limits, inlet temperature, firmware and energy', async () => {
  const idrac = (await read(await start(trees['idrac'] as Tree))).lines;
  for (const line of [
    'bmc_nic_link_up{member="abydos",nic="Ethernet Interface",id="System.Embedded.1.NIC.1"} 1',
    'bmc_nic_link_up{member="abydos",nic="Ethernet Interface",id="System.Embedded.1.NIC.2"} 0',
    'bmc_power_limit_watts{member="abydos"} 800',
    'bmc_power_minimum_watts{member="abydos"} 200',
    'bmc_power_maximum_watts{member="abydos"} 410',
    'bmc_inlet_temperature_celsius{member="abydos"} 22',
    'bmc_firmware_info{member="abydos",component="BIOS",id="Installed-1",version="2.0"} 1',
  ])
    expect(idrac).toContain(line);
  await running?.close();
  const openBmc = (await read(await start(trees['openBmc'] as Tree))).lines;
  expect(openBmc).toContain('bmc_power_consumption_watts{member="abydos"} 1350');
  expect(openBmc).toContain('bmc_energy_joules_total{member="abydos"} 3240000000');
});

/** Timeouts are slow, so only one path of each kind is tested. */
const selectPaths = (paths: readonly string[]): readonly string[] =>
  [/Power|Sensors$/, /Memory\/./, /Drives\/./, /Managers\/./].flatMap(
    (kind) => paths.find((path) => kind.test(path)) ?? [],
  );

/** Metrics, and the resources that can remove them when they fail. */
const owners: readonly (readonly [RegExp, RegExp])[] = [
  [/^bmc_(psu|power|voltage)/, /Chassis/],
  [/^bmc_(temperature|fan|sensor)/, /Chassis/],
  [/^bmc_(chassis_power|system|memory|processor)/, /Systems/],
  [/^bmc_(drive|storage|volume|battery)/, /Systems|Chassis/],
  [/^bmc_(chassis_health|intrusion)/, /Chassis(\/[^/]*)?$/],
  [/^bmc_(manager|info|event)/, /Managers/],
  [/^bmc_(nic|pcie|network)/, /Systems|Chassis/],
  [/^bmc_redundancy/, /Chassis/],
  [/^bmc_inlet/, /Chassis/],
  [/^bmc_energy/, /Chassis/],
  [/^bmc_firmware/, /UpdateService/],
];

const mayBeLost = (line: string, path: string): boolean =>
  owners.some(([family, pathPattern]) => family.test(line) && pathPattern.test(path));
