import type { FactsView } from '../../../engine/insight.ts';
import { nodeFacts } from '../../../sources/node/facts.ts';
import { devicesOf, listHostsWithoutBmc } from '../../hardware/sensors/sensors.ts';
import type { NotVerified } from './item.ts';
import { nameServers } from './servers.ts';

const common = { source: nodeFacts.source, input: 'node-sensors' } as const;

/** The CPUs and drives of servers without a BMC that could overheat unnoticed. */
export const sensorsNotVerified = (facts: FactsView): readonly NotVerified[] => [
  ...describeUnreadCpus(facts),
  ...describeMissingLimits(facts),
];

function describeUnreadCpus(facts: FactsView): readonly NotVerified[] {
  const members = listHostsWithoutBmc(facts).filter(
    (member) => !devicesOf(facts, member).some(({ celsius, kind }) => kind === 'cpu' && celsius !== undefined),
  );
  if (members.length === 0) return [];
  return [
    {
      ...common,
      subject: `the CPU temperature of ${nameServers(members)}`,
      reason: 'node_exporter reports no CPU sensor',
      remedy:
        "load the kernel module `coretemp` or `k10temp`, and enable node_exporter's `hwmon` collector. A virtual machine has no sensors",
    },
  ];
}

function describeMissingLimits(facts: FactsView): readonly NotVerified[] {
  const names = listHostsWithoutBmc(facts).flatMap((member) =>
    devicesOf(facts, member)
      .filter(({ celsius, criticalCelsius }) => celsius !== undefined && criticalCelsius === undefined)
      .map(({ name }) => `${member}'s ${name}`),
  );
  if (names.length === 0) return [];
  return [
    {
      ...common,
      subject: `overheating of ${nameServers(names)}`,
      reason: 'the driver reports no critical temperature, as with AMD Ryzen CPUs and some drives',
      remedy: 'write your own rule for `rackwatch_member_temperature_celsius`. This item stays listed',
    },
  ];
}
