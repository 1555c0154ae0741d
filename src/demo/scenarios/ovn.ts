import { instances, loadBalancers, networks } from '../rack.ts';
import type { Scenario } from '../scenario.ts';
import { addToSet, faultScenario, forEach, setInMap } from './fault.ts';

const backends = instances.filter(({ name }) => loadBalancers[0]?.backends.includes(name));

export const ovnScenarios: readonly Scenario[] = [
  faultScenario(
    'raft-lost',
    'Two of three servers of the northbound database stop.',
    addToSet((state) => state.faults.downDatabases, 'OVN_Northbound/langara', 'OVN_Northbound/orilla'),
    'the northbound servers of langara and orilla stop',
    'the northbound servers of langara and orilla start',
  ),
  faultScenario(
    'database-split',
    'The southbound server of orilla was created again and has formed a separate cluster.',
    addToSet((state) => state.faults.splitDatabases, 'OVN_Southbound/orilla'),
    'the southbound server of orilla has its own cluster',
    'the southbound server of orilla has joined the others',
  ),
  faultScenario(
    'database-rejoined',
    'The southbound server of orilla was reinstalled and has joined again. Its old id still counts in the majority.',
    addToSet((state) => state.faults.rejoinedDatabases, 'OVN_Southbound/orilla'),
    'the southbound server of orilla joins with a new id',
    'the old id is removed with cluster/kick',
  ),
  faultScenario(
    'northd-stuck',
    'The active ovn-northd hangs.',
    addToSet((state) => state.faults.stuckNorthds, 'abydos'),
    'ovn-northd of abydos hangs',
    'ovn-northd of abydos works again',
  ),
  faultScenario(
    'northd-crashes',
    'ovn-northd crashes and restarts every ten seconds.',
    addToSet((state) => state.faults.crashingNorthds, 'abydos'),
    'ovn-northd of abydos crashes repeatedly',
    'ovn-northd of abydos is stable',
  ),
  faultScenario(
    'gateway-lost',
    'A network has no gateway chassis and no external connection.',
    addToSet((state) => state.faults.unboundNetworks, networks[2]?.name ?? ''),
    'no chassis binds the gateway of a network',
    'the gateway is bound again',
  ),
  faultScenario(
    'controller-stuck',
    'ovn-controller of orilla stops applying changes.',
    addToSet((state) => state.faults.stuckControllers, 'orilla'),
    'ovn-controller of orilla hangs',
    'ovn-controller of orilla works again',
  ),
  faultScenario(
    'tunnel-cut',
    'The tunnel between langara and orilla is interrupted, while both are healthy.',
    addToSet((state) => state.faults.cutTunnels, 'langara/orilla'),
    'the tunnel between langara and orilla is down',
    'the tunnel between langara and orilla is up',
  ),
  faultScenario(
    'balanced-lost',
    'Both backends of a load balancer stop.',
    forEach(
      backends,
      (state, backend) => state.stop(backend),
      (state, backend) => state.start(backend),
    ),
    'www1 and cdn1 stop',
    'www1 and cdn1 start',
  ),
  faultScenario(
    'addresses-reserved',
    'All free addresses of a network are reserved.',
    addToSet((state) => state.faults.exhaustedNetworks, 'infra'),
    'no address of the network infra is free',
    'the network infra has free addresses',
  ),
  faultScenario(
    'connections-full',
    'A program on orilla opens connections without closing them.',
    addToSet((state) => state.faults.fullConntrackTables, 'orilla'),
    'orilla has almost reached its limit of tracked connections',
    'the connections on orilla are closed',
  ),
  faultScenario(
    'port-down',
    'The port of an instance is bound but not up.',
    addToSet((state) => state.faults.downPorts, 'web/blog'),
    'the port of web/blog is down',
    'the port of web/blog is up',
  ),
  faultScenario(
    'port-unbound',
    'No chassis binds the port of an instance.',
    addToSet((state) => state.faults.unboundPorts, 'chat/irc'),
    'no chassis binds the port of chat/irc',
    'the port of chat/irc is bound again',
  ),
  faultScenario(
    'port-misplaced',
    'The port of an instance of abydos is bound on langara.',
    setInMap((state) => state.faults.misplacedPorts, 'infra/dns1', 'langara'),
    'the port of infra/dns1 is bound on langara',
    'the port of infra/dns1 is bound on the member of the instance',
  ),
];
