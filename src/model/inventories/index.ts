import type { FactsView } from '../../engine/insight.ts';
import { type LinkFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { nsdFacts } from '../../sources/nsd/facts.ts';
import { type ChassisFacts, type GatewayFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { membersByName } from '../members/index-of-members.ts';
import { networkNames, networksByName, networkTitle } from '../network/index-of-networks.ts';
import { listHeldTargets } from '../network/listeners.ts';
import { listAddresses } from './address-things.ts';
import { bmcPowerThings, bmcThings } from './bmc-things.ts';
import { cephThings } from './ceph-things.ts';
import { hostDriveThings } from './drive-things.ts';
import { frrThings } from './frr-things.ts';
import { listWritableDisks, nodeThings } from './host-things.ts';
import { probeThings } from './probe-things.ts';
import { switchThings } from './switch-things.ts';
import { createLister, type ListedThing, type Lister } from './things.ts';

/** Members, storage pools, configured network links, and addresses of instances. */
export const lxdThings = createLister(lxdFacts, ({ links, members, pools, ...others }, view) => [
  listAddresses(others),
  ...listWritableDisks(others),
  others.networks && listHeldTargets(view),
  members && { kind: 'member', things: members.map(({ name }) => ({ name })) },
  pools && { kind: 'storage_pool', things: pools.map(({ name }) => ({ name })) },
  links && { kind: 'link', things: links.map((link) => toLinkThing(link, view)) },
]);

/** A managed bridge belongs to its network, and disappears with it. */
const toLinkThing = ({ device: name, member }: LinkFacts, view: FactsView): ListedThing => ({
  name,
  member,
  ...(networksByName(view).get(`default/${name}`)?.kind === 'bridge' && { of: { kind: 'network', name } }),
});

/** Registered chassis, and gateways of networks. */
export const ovnThings = createLister(ovnFacts, ({ chassis, gateways }, view) => [
  chassis && {
    kind: 'chassis',
    things: chassis.filter(({ stale }) => !stale).map((row) => toChassisThing(row, view)),
  },
  gateways && { kind: 'gateway', things: gateways.map((gateway) => toGatewayThing(gateway, view)) },
]);

/** A chassis can also be on a host outside of the cluster, which has no member that a user could remove. */
const toChassisThing = ({ chassis: name, member }: ChassisFacts, view: FactsView): ListedThing => ({
  name,
  member,
  ...(membersByName(view).has(member) && { of: { kind: 'member', name: member } }),
});

/** Stores the name of the network in LXD, which cannot be found out after the gateway is gone. */
const toGatewayThing = ({ logicalPort, network }: GatewayFacts, view: FactsView): ListedThing => ({
  name: logicalPort,
  ...(networkNames(view).has(network) && { of: { kind: 'network', name: networkTitle(view, network) } }),
});

/** Zones of an NSD server, with normalized names. A zone that is gone from all servers counts as removed on purpose. */
const nsdThings = createLister(nsdFacts, ({ zones }) => [
  zones && { kind: 'zone', things: zones.map((name) => ({ name: name.toLowerCase().replace(/(.)\.$/, '$1') })) },
]);

/** Functions that list the expected things of each source. Sources and targets themselves are always expected. */
export const listers: readonly Lister[] = [
  lxdThings,
  hostDriveThings,
  nodeThings,
  cephThings,
  ovnThings,
  frrThings,
  bmcThings,
  bmcPowerThings,
  switchThings,
  nsdThings,
  probeThings,
];
