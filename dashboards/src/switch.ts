import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { variable } from './kit/shared.ts';
import * as fibres from './switch/fibres.ts';
import * as health from './switch/health.ts';
import * as parts from './switch/parts.ts';
import * as ports from './switch/ports.ts';
import { hasSwitch } from './switch/selectors.ts';

const faults: FaultScope = {
  subjects: 'links and networks',
  part: 'network',
  checks: { pattern: 'Switch.+', isRead: hasSwitch },
};

export const switchDashboard = defineDashboard({
  name: 'switch',
  description: 'Ports, bonds, neighbours and hardware of the switches.',
  variables: [variable('switch', 'Switch', 'switch_up')],
  rows: [
    top(
      line(
        3,
        [stateOf(faults), 4],
        health.switchesUnreachable,
        health.portsDown,
        health.portsWithErrors,
        health.faultyParts,
      ),
      line(8, ports.receivedByPort, ports.sentByPort),
      line(10, [ports.portsOfSwitch, 14], ports.neighbours),
    ),
    row('Roles and cables', line(7, ports.receivedByRole, ports.sentByRole), line(8, ports.cablesToMembers)),
    row('Switch hardware', line(7, [parts.parts, 9], parts.temperature, parts.cpu, parts.memoryUsage)),
    faultRow(
      faults,
      line(3, health.portsOutOfBond, health.disabledByError),
      line(6, ports.unbundledPorts, ports.errorDisabledPorts, ports.lostFrames),
    ),
    collapsed('Fibres', line(7, [fibres.fibres, 13], [fibres.receivedLight, 5], fibres.temperatureOfTransceivers)),
  ],
});
