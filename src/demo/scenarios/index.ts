import { isStandalone } from '../rack.ts';
import type { Scenario, ScenarioGroup } from '../scenario.ts';
import { cephScenarios } from './ceph.ts';
import { hardwareScenarios } from './hardware.ts';
import { homeServerScenarios } from './home-server.ts';
import { clusterHostScenarios } from './hosts.ts';
import { lxdScenarios } from './lxd.ts';
import { memberScenarios } from './members.ts';
import { ovnScenarios } from './ovn.ts';
import { routingScenarios } from './routing.ts';
import { serviceScenarios } from './services.ts';
import { switchScenarios } from './switch.ts';

const clusterGroups: readonly ScenarioGroup[] = [
  { title: 'Servers', scenarios: memberScenarios },
  { title: 'Hosts', scenarios: clusterHostScenarios },
  { title: 'Hardware', scenarios: hardwareScenarios },
  { title: 'Ceph', scenarios: cephScenarios },
  { title: 'OVN', scenarios: ovnScenarios },
  { title: 'Routing', scenarios: routingScenarios },
  { title: 'Switch', scenarios: switchScenarios },
  { title: 'LXD', scenarios: lxdScenarios },
  { title: 'Services', scenarios: serviceScenarios },
];

export const scenarioGroups = isStandalone ? [{ title: 'Server', scenarios: homeServerScenarios }] : clusterGroups;

export const scenarios: readonly Scenario[] = scenarioGroups.flatMap((group) => group.scenarios);

const mainNames = [
  'member-dies',
  'rolling-reboot',
  'start-fails',
  'web-lost',
  'quorum-lost',
  'system-disk-full',
  'drive-failing',
  'large-packets-lost',
];
export const mainScenarios = isStandalone ? scenarios : mainNames.map(findScenario);

/** @throws an error that lists all scenarios if the name is unknown */
export function findScenario(name: string): Scenario {
  const found = scenarios.find((scenario) => scenario.name === name);
  if (found) return found;
  throw new Error(
    `there is no scenario ${name}; available are ${scenarios.map((scenario) => scenario.name).join(', ')}`,
  );
}
