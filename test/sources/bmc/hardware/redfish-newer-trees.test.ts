import { afterEach, describe, expect, test } from 'vitest';
import { type RedfishFake, startRedfish } from '../../../support/fakes/bmc/redfish.ts';
import { newerTrees } from './redfish-newer-trees.ts';
import { isBad, partsOf, read, withCritical } from './redfish-parts.ts';
import type { Tree } from './redfish-trees.ts';

let running: RedfishFake | undefined;
afterEach(() => running?.close());

async function show(tree: Tree): Promise<readonly string[]> {
  running = await startRedfish({ cycleMs: 60_000 }, undefined, tree);
  return (await read(running)).lines;
}

describe.each(Object.entries(newerTrees))('%s', (_, tree) => {
  test('has no faults, and exposes each series once', async () => {
    const lines = await show(tree);
    expect(lines.filter(isBad)).toEqual([]);
    const keys = lines.map((line) => line.replace(/ \S+$/, ''));
    expect(new Set(keys).size).toBe(keys.length);
  });

  // The second list of controllers is not read.
  const parts = partsOf(tree).filter(({ path }) => !path.includes('/Controllers/'));
  test.each(parts.map(({ keys, path }) => [`${path} ${keys.join('.')}`, path, keys] as const))(
    'detects a critical state: %s',
    async (_name, path, keys) => {
      expect((await show(withCritical(tree, path, keys))).filter(isBad)).toHaveLength(1);
    },
  );
});

test('batteries and network ports in vendor-specific properties', async () => {
  const lines = await show(newerTrees['ilo5'] as Tree);
  expect(lines).toContain('bmc_battery_health{member="abydos",battery="875241-B21",id="1.1",state="ok"} 1');
  await running?.close();
  const cimc = await show(newerTrees['cimc'] as Tree);
  expect(cimc).toContain('bmc_nic_link_up{member="abydos",nic="Port (id 1.MLOM.1)",id="1.MLOM.1"} 1');
  expect(cimc).toContain('bmc_nic_link_up{member="abydos",nic="Port (id 1.ob-1.1)",id="1.ob-1.1"} 0');
});

test("a battery with a state only in Dell's extension", async () => {
  const tree = structuredClone(newerTrees['idrac9'] as Tree);
  const path = Object.keys(tree).find((candidate) => candidate.endsWith('/Storage/RAID.SL.5-1')) as string;
  const { Oem } = tree[path] as { Oem: { Dell: { DellControllerBattery: Record<string, string> } } };
  Oem.Dell.DellControllerBattery['PrimaryStatus'] = 'Degraded';
  expect(await show(tree)).toContain(
    'bmc_battery_health{member="abydos",battery="Battery",id="Battery.Integrated.1:RAID.SL.5-1",state="warning"} 1',
  );
});
