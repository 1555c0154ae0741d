import { badAbove0 } from '../kit/colors.ts';
import { faultyThings } from '../kit/faulty-things.ts';
import { stat } from '../kit/panels.ts';
import { orZero } from '../kit/query.ts';
import { memberColumn, ofMembers } from '../kit/shared.ts';
import { isSelectedAnswering } from './selectors.ts';
import { perSensor } from './tables.ts';
export const bmcsUnreachable = stat({
  title: 'BMCs unreachable',
  description: 'BMCs that do not answer. The hardware state of their servers is unknown.',
  queries: { BMCs: `sum(max by (member) (bmc_up{${ofMembers}}) == bool 0)` },
  thresholds: badAbove0,
});

export const failedPowerSupplies = stat({
  title: 'Failed power supplies',
  details: 'Power supplies',
  description: 'Power supplies that have failed or have no input power.',
  queries: {
    supplies: orZero(
      `sum(max by (member, psu, id) (bmc_psu_failed{${ofMembers}} == 1 or bmc_psu_input_lost{${ofMembers}}))`,
      isSelectedAnswering,
    ),
  },
  thresholds: badAbove0,
});

export const criticalSensors = stat({
  title: 'Critical sensors',
  details: 'Sensors beyond their limits',
  description: 'Sensors that the BMC reports as critical or worse.',
  queries: {
    sensors: orZero(
      `sum(max by (${perSensor}) (bmc_sensor_state{${ofMembers}, state=~"critical|nonrecoverable"}))`,
      isSelectedAnswering,
    ),
  },
  thresholds: badAbove0,
});

export const chassisFaults = stat({
  title: 'Chassis faults',
  details: 'Faults by chassis',
  description: 'Faults of power, cooling, drives or the chassis, and open lids.',
  queries: {
    faults: `(${orZero(`sum(max by (member, fault) (bmc_chassis_fault{${ofMembers}}))`, isSelectedAnswering)}) + (${orZero(`sum(max by (member) (bmc_intrusion{${ofMembers}}))`, isSelectedAnswering)})`,
  },
  thresholds: badAbove0,
});

export const sensorsBeyondLimits = faultyThings({
  title: 'Sensors beyond their limits',
  description: 'Sensors that the BMC reports as noncritical, critical or nonrecoverable.',
  faulty: `bmc_sensor_state{${ofMembers}, state=~"noncritical|critical|nonrecoverable"} == 1`,
  known: isSelectedAnswering,
  columns: [{ field: 'sensor', title: 'Sensor' }, memberColumn, { field: 'state', title: 'State' }],
});

export const faultsByChassis = faultyThings({
  title: 'Faults by chassis',
  description: 'Faults that the BMC reports for the chassis, including an open lid.',
  faulty: `bmc_chassis_fault{${ofMembers}} == 1 or label_replace(bmc_intrusion{${ofMembers}}, "fault", "intrusion", "", "") == 1`,
  known: isSelectedAnswering,
  columns: [{ field: 'fault', title: 'Fault' }, memberColumn],
});
