import type { ServerResponse } from 'node:http';
import { describe, expect, test } from 'vitest';
import { read } from '../../../../sources/bmc/hardware/redfish-parts.ts';
import { type Tree, trees } from '../../../../sources/bmc/hardware/redfish-trees.ts';
import { startRedfish } from '../../../../support/fakes/bmc/redfish.ts';
import { withFastTimers } from '../../../../support/fast-timers.ts';

type Fault = (response: ServerResponse) => void;

const silence: Fault = () => undefined;

const faults: readonly (readonly [string, Fault])[] = [
  ['500', (response) => void response.writeHead(500).end('{}')],
  ['garbage', (response) => void response.end('{"Members":[{}')],
  ['silence', silence],
];

/** Reads a new BMC once. Only a silent one has a short timeout, which fast timers make independent of the machine. */
async function readOnce(tree: Tree, path?: string, fault?: Fault) {
  const isSilent = fault === silence;
  const fake = await startRedfish({ cycleMs: 60_000, requestTimeoutMs: isSilent ? 1000 : 60_000 }, undefined, tree);
  if (path && fault) fake.faults.set(path, fault);
  try {
    return { ...(await (isSilent ? withFastTimers(() => read(fake)) : read(fake))), log: fake.log };
  } finally {
    await fake.close();
  }
}

describe.each(Object.entries(trees))('%s', (_, tree) => {
  test.each(faults)('%s at any path only affects this resource and those below it', async (_name, fault) => {
    const healthy = await readOnce(tree);
    const paths = [...new Set(healthy.log.map((line) => line.replace('GET ', '')))];
    const innerPaths = paths.filter((path) => path !== '/redfish/v1/');
    for (const path of fault === silence ? selectPaths(innerPaths) : innerPaths) {
      const { failures, lines } = await readOnce(tree, path, fault);
      expect(failures.join(), path).toContain(path);
      expect(lines).toContain('bmc_up{member="abydos",protocol="redfish"} 1');
      const lost = healthy.lines.filter((line) => !lines.includes(line));
      expect([path, lost.filter((line) => !mayBeLost(line, path))]).toEqual([path, []]);
    }
  });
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
