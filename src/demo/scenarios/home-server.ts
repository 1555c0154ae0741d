import { homeServer } from '../home-server.ts';
import type { Scenario } from '../scenario.ts';
import { addToSet, faultScenario } from './fault.ts';
import { heatScenarios } from './heat.ts';
import { hostDriveScenarios } from './host-drives.ts';
import { hostScenarios } from './hosts.ts';
import { stopInstanceScenario } from './lxd.ts';

const { name } = homeServer;

export const homeServerScenarios: readonly Scenario[] = [
  stopInstanceScenario('instance-down', 'An instance that should run crashes.', 'default/nextcloud'),
  faultScenario(
    'service-dies',
    'A service crashes while its instance keeps running.',
    addToSet((state) => state.faults.deadWebServers, 'jellyfin'),
    'the media server in jellyfin crashes',
    'the media server in jellyfin runs again',
  ),
  faultScenario(
    'site-fails',
    'A web site loses its database, while the default site of its web server still works.',
    addToSet((state) => state.faults.deadWebServers, 'postgres'),
    'the database in postgres crashes',
    'the database in postgres runs again',
  ),
  faultScenario(
    'bridge-dns-dies',
    'The dnsmasq of the bridge crashes, so the web site no longer finds its database.',
    addToSet((state) => state.faults.deadDnsServers, 'lxdbr0'),
    'the dnsmasq of lxdbr0 crashes',
    'the dnsmasq of lxdbr0 runs again',
  ),
  faultScenario(
    'no-internet',
    'A reload of the firewall removes the NAT rules, which only a probe from an instance shows.',
    addToSet((state) => state.faults.networksWithoutNat, 'lxdbr0'),
    'the NAT rules of lxdbr0 are gone, and all published ports still work',
    'lxdbr0 has its NAT rules again',
  ),
  ...hostScenarios(name),
  ...hostDriveScenarios(name),
  ...heatScenarios(name),
  faultScenario(
    'server-dies',
    'The server loses its power. rackwatch runs on another machine.',
    [(state) => state.kill(name), (state) => state.revive(name)],
    `${name} loses its power`,
    `${name} has power again`,
  ),
];
