import type { SwitchPortFault } from '../faults.ts';
import type { Scenario } from '../scenario.ts';
import { addToSet, faultScenario, setInMap } from './fault.ts';

const portFault = (
  name: string,
  help: string,
  portName: string,
  kind: SwitchPortFault,
  ...messages: readonly [faultMessage: string, repairMessage: string]
): Scenario =>
  faultScenario(
    name,
    help,
    setInMap((state) => state.faults.switchPorts, portName, kind),
    ...messages,
  );

const componentFault = (
  name: string,
  help: string,
  componentName: string,
  ...messages: readonly [faultMessage: string, repairMessage: string]
): Scenario =>
  faultScenario(
    name,
    help,
    addToSet((state) => state.faults.faultySwitchComponents, componentName),
    ...messages,
  );

export const switchScenarios: readonly Scenario[] = [
  faultScenario(
    'switch-silent',
    'The switch does not answer.',
    addToSet((state) => state.faults.silentSwitches, 'sw01'),
    'sw01 does not answer',
    'sw01 answers again',
  ),
  portFault(
    'wan-port-down',
    'One of the uplinks to the provider has no link.',
    'Gi1/0/23',
    'down',
    'the first uplink to the provider is down',
    'the first uplink to the provider is up',
  ),
  portFault(
    'switch-leg-unbundled',
    'A port to abydos has a link but has left its bundle.',
    'Gi1/0/2',
    'unbundled',
    'a port to abydos leaves its bundle',
    'the port is bundled again',
  ),
  portFault(
    'switch-leg-misbundled',
    'A port to orilla is in the bundle of another server.',
    'Gi1/0/6',
    'misbundled',
    'a port to orilla is in the bundle of abydos',
    'the port is in the bundle of orilla again',
  ),
  portFault(
    'cable-half-dead',
    'A cable has a link on the server but not on the switch.',
    'Gi1/0/4',
    'down',
    'the switch has no link to eno2 of langara',
    'the cable is replaced',
  ),
  portFault(
    'bad-cable',
    'A cable to langara damages frames.',
    'Gi1/0/3',
    'bad_frames',
    'frames from langara arrive damaged',
    'the cable is replaced',
  ),
  portFault(
    'fibre-dim',
    'The fibre to langara has a weak signal, which corrupts frames.',
    'Gi1/0/4',
    'dim',
    'the optical signal from langara becomes weak',
    'the connector is cleaned',
  ),
  portFault(
    'switch-port-full',
    'The port to orilla is overloaded, and the switch drops frames.',
    'Gi1/0/5',
    'full',
    'the switch drops frames to orilla',
    'the switch no longer drops frames',
  ),
  portFault(
    'port-err-disabled',
    'The switch has disabled a port.',
    'Gi1/0/9',
    'err_disabled',
    'BPDU guard disables the port of a BMC',
    'the port is enabled again',
  ),
  portFault(
    'half-duplex',
    'A port has negotiated half duplex.',
    'Gi1/0/7',
    'half_duplex',
    'the port of a BMC uses half duplex',
    'the port uses full duplex again',
  ),
  portFault(
    'cable-swapped',
    'A cable is plugged into the wrong server.',
    'Gi1/0/4',
    'replugged',
    'a port for langara is connected to orilla',
    'the cable is connected to langara again',
  ),
  componentFault(
    'switch-supply-fails',
    'A power supply of the switch fails.',
    'supply',
    'PS2 of sw01 fails',
    'PS2 of sw01 is replaced',
  ),
  componentFault('switch-fan-fails', 'A fan of the switch stops.', 'fan', 'a fan of sw01 stops', 'the fan is replaced'),
  componentFault(
    'switch-too-warm',
    'The switch is too warm.',
    'temperature',
    'sw01 is too warm',
    'sw01 has cooled down',
  ),
  componentFault(
    'stack-ring-open',
    'A second switch is stacked with a single cable.',
    'ring',
    'a second switch joins the stack with one cable',
    'a second cable closes the ring',
  ),
];
