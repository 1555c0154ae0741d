import { instances, loadBalancers, networks } from '../rack.ts';
import type { Scenario } from '../scenario.ts';
import { assign, fault, forEach, toggle } from './fault.ts';

const backends = instances.filter(({ name }) => loadBalancers[0]?.backends.includes(name));

export const ovnScenarios: readonly Scenario[] = [
  fault(
    'raft-lost',
    'Two of three servers of the northbound database stop.',
    toggle((state) => state.faults.downDatabases, 'OVN_Northbound/langara', 'OVN_Northbound/orilla'),
    'the northbound servers of langara and orilla stop',
    'the northbound servers of langara and orilla start',
  ),
  fault(
    'database-split',
    'The southbound server of orilla was created again and has formed a separate cluster.',
    toggle((state) => state.faults.splitDatabases, 'OVN_Southbound/orilla'),
    'the southbound server of orilla has its own cluster',
    'the southbound server of orilla has joined the others',
  ),
  fault(
    'northd-stuck',
    'The active ovn-northd hangs.',
    toggle((state) => state.faults.stuckNorthds, 'abydos'),
    'ovn-northd of abydos hangs',
    'ovn-northd of abydos works again',
  ),
  fault(
    'northd-crashes',
    'ovn-northd crashes and restarts every ten seconds.',
    toggle((state) => state.faults.crashingNorthds, 'abydos'),
    'ovn-northd of abydos crashes repeatedly',
    'ovn-northd of abydos is stable',
  ),
  fault(
    'gateway-lost',
    'A network has no gateway chassis and no external connection.',
    toggle((state) => state.faults.unboundNetworks, networks[2]?.name ?? ''),
    'no chassis binds the gateway of a network',
    'the gateway is bound again',
  ),
  fault(
    'controller-stuck',
    'ovn-controller of orilla stops applying changes.',
    toggle((state) => state.faults.stuckControllers, 'orilla'),
    'ovn-controller of orilla hangs',
    'ovn-controller of orilla works again',
  ),
  fault(
    'tunnel-cut',
    'The tunnel between langara and orilla is interrupted, while both are healthy.',
    toggle((state) => state.faults.cutTunnels, 'langara/orilla'),
    'the tunnel between langara and orilla is down',
    'the tunnel between langara and orilla is up',
  ),
  fault(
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
  fault(
    'addresses-reserved',
    'All free addresses of a network are reserved.',
    toggle((state) => state.faults.exhaustedNetworks, 'infra'),
    'no address of the network infra is free',
    'the network infra has free addresses',
  ),
  fault(
    'connections-full',
    'A program on orilla opens connections without closing them.',
    toggle((state) => state.faults.fullConntrackTables, 'orilla'),
    'orilla has almost reached its limit of tracked connections',
    'the connections on orilla are closed',
  ),
  fault(
    'port-down',
    'The port of an instance is bound but not up.',
    toggle((state) => state.faults.downPorts, 'web/blog'),
    'the port of web/blog is down',
    'the port of web/blog is up',
  ),
  fault(
    'port-unbound',
    'No chassis binds the port of an instance.',
    toggle((state) => state.faults.unboundPorts, 'chat/irc'),
    'no chassis binds the port of chat/irc',
    'the port of chat/irc is bound again',
  ),
  fault(
    'port-misplaced',
    'The port of an instance of abydos is bound on langara.',
    assign((state) => state.faults.misplacedPorts, 'infra/dns1', 'langara'),
    'the port of infra/dns1 is bound on langara',
    'the port of infra/dns1 is bound on the member of the instance',
  ),
];
