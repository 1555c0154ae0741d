import * as cooling from './hardware/cooling.ts';
import * as log from './hardware/event-log.ts';
import * as health from './hardware/health.ts';
import * as power from './hardware/power.ts';
import { isSelectedAnswering } from './hardware/selectors.ts';
import * as tables from './hardware/tables.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { collapsed, line, row, top } from './kit/layout.ts';
import { membersOf, ofMembers } from './kit/shared.ts';

const faults: FaultScope = {
  subjects: 'the hardware',
  part: 'hardware',
  members: 'selected',
  checks: { pattern: 'Bmc.+', isRead: isSelectedAnswering },
};

const withHardware = '(bmc_up|rackwatch_member_temperature_celsius)';

export const hardware = defineDashboard({
  name: 'hardware',
  description:
    'Power supplies, temperatures, fans, voltages and event logs of all servers, from their BMCs. Without a BMC, it only has temperatures and fans.',
  variables: [membersOf(withHardware)],
  inputs: [{ name: 'price', label: 'Price per kWh', value: '0.30' }],
  rows: [
    top(
      line(3, stateOf(faults), health.bmcsUnreachable, cooling.hottestSensor, power.total, power.energy, power.cost),
      line(8, cooling.temperatures, cooling.fans),
      line(7, power.powerByServer, tables.temperatures(ofMembers)),
    ),
    row('Power', line(8, tables.supplies(ofMembers)), line(6, power.powerState, tables.powerLimits(ofMembers))),
    faultRow(
      faults,
      line(3, health.failedPowerSupplies, health.criticalSensors, health.chassisFaults),
      line(6, health.sensorsBeyondLimits, health.faultsByChassis),
      line(6, tables.unhealthyParts(ofMembers)),
    ),
    collapsed('Voltages and other sensors', line(8, power.voltagesAndLimits, cooling.inletTemperature)),
    collapsed(
      'Parts and firmware',
      line(7, tables.drives(ofMembers)),
      line(7, log.firmware, tables.partFirmware(ofMembers)),
      line(7, tables.partsByKind(ofMembers), tables.networkPorts(ofMembers)),
    ),
    collapsed('Event log', line(7, [log.eventLogEntries, 12], log.newEntriesByKind, log.freeSpaceInEventLog)),
  ],
});
