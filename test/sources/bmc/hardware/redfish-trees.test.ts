import { afterEach, describe, expect, test } from 'vitest';
import { generousTimeout } from '../../../support/eventually.ts';
import { type RedfishFake, startRedfish } from '../../../support/fakes/bmc/redfish.ts';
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
});

test.each([405, 501])('a service root that returns %i is unsupported', async (status) => {
  const { bmc, faults } = await start(trees['idrac'] as Tree);
  faults.set('/redfish/v1/', (response) => void response.writeHead(status).end('{}'));
  await expect(bmc.sensors(generousTimeout())).rejects.toMatchObject({ code: 'unsupported' });
});

test('network ports, power limits, inlet temperature, firmware and energy', async () => {
  const idrac = (await read(await start(trees['idrac'] as Tree))).lines;
  for (const line of [
    'bmc_nic_link_up{member="abydos",nic="Ethernet Interface (id System.Embedded.1.NIC.1)",id="System.Embedded.1.NIC.1"} 1',
    'bmc_nic_link_up{member="abydos",nic="Ethernet Interface (id System.Embedded.1.NIC.2)",id="System.Embedded.1.NIC.2"} 0',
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
