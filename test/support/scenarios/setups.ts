import { internetTargets } from '../../../src/demo/probes.ts';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { scenarioGroups } from '../../../src/demo/scenarios/index.ts';

/** The sources to configure, each with further keys. */
export type Setup = Readonly<Record<string, object>>;

/** These collectors take most of the time of a read, and only the faults of LXD itself need them. */
export const cheapLxd = {
  collectors: { native: false, buckets: false, images: false, volumes: false, software: false },
};

/** The sources that can notice the faults of each group of scenarios. */
const setups: Readonly<Record<string, Setup>> = {
  Servers: { lxd: cheapLxd, ceph: {}, ovn: {}, frr: {}, bmc: {}, node: {}, dns: {}, haproxy: {}, probes: {} },
  Hosts: { lxd: cheapLxd, node: {} },
  Hardware: { bmc: {}, ceph: {} },
  Ceph: { ceph: {} },
  OVN: { lxd: cheapLxd, ovn: {}, probes: {} },
  Routing: { lxd: cheapLxd, frr: {}, probes: {} },
  Switch: { lxd: cheapLxd, switch: {} },
  LXD: { lxd: {} },
  Services: { lxd: cheapLxd, dns: {}, nsd: {}, unbound: {}, haproxy: {}, nginx: {}, probes: {} },
};

/** For faults that also show outside of their group. */
const furtherSources: Readonly<Record<string, Setup>> = {
  // Only OVN shows who loses the uplink of a server.
  'switch-lost': { ovn: {} },
  // Only node_exporter shows how much of the memory is the ZFS cache.
  'memory-full': { node: {} },
  'no-internet': { probes: { targets: internetTargets } },
};

export function setupOf(scenario: Scenario): Setup {
  const setup = setups[scenarioGroups.find((group) => group.scenarios.includes(scenario))?.title ?? ''];
  if (!setup) throw new Error(`the group of ${scenario.name} has no sources`);
  return { ...setup, ...furtherSources[scenario.name] };
}
