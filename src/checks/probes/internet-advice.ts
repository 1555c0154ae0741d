import type { FactsView } from '../../engine/insight.ts';
import { instancesByName } from '../../model/instances/index-of-instances.ts';
import { bridgeDnsByServer, dnsOfPort } from '../../model/network/bridge-dns.ts';
import { networkOfNic } from '../../model/network/index-of-networks.ts';
import { cannotResolve } from '../../model/probes/internet.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { InternetResult } from '../../sources/probes/facts.ts';
import type { Fault } from '../framework/finding.ts';
import { describeAcls } from './hints.ts';

const FIREWALL = "that the server's firewall allows DNS (port 53) from the bridge";

/** The same for all instances that fail, because their notification only has a hint that they share. */
export function adviseOnWayOut(failing: readonly InternetResult[], facts: FactsView): Pick<Fault, 'action' | 'hint'> {
  const instances = failing.flatMap(({ instance }) => instancesByName(facts).get(instance) ?? []);
  if (!failing.every(cannotResolve)) {
    const hint = describeAcls(instances, facts);
    return hint ? { hint } : {};
  }
  // rackwatch's own query doesn't arrive through the bridge, and needs no upstream server.
  if (instances.length > 0 && instances.every((instance) => hasWorkingDnsmasq(instance, facts)))
    return {
      hint: 'The dnsmasq of the bridge answers rackwatch',
      action: `Check ${FIREWALL}, then the default route and the upstream DNS server`,
    };
  return { action: `Check the default route, the upstream DNS server, dnsmasq, and ${FIREWALL}` };
}

const hasWorkingDnsmasq = (instance: InstanceFacts, facts: FactsView): boolean =>
  instance.nics
    .flatMap((nic) => dnsOfPort(facts, { instance, network: networkOfNic(facts, instance, nic) }))
    .some((server) => bridgeDnsByServer(facts).get(server)?.isCorrect);
