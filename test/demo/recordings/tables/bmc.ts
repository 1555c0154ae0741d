import type { FaultTable, RecordedFault } from '../recorded-fault.ts';

export const hotProcessor: RecordedFault = {
  alerts: ['BmcSensorCritical'],
  scenario: 'overheating',
  good: 'ipmi-sim-2.0.33/cpu-normal.hex',
  bad: 'ipmi-sim-2.0.33/cpu-critical.hex',
};

export const bmcFaults: FaultTable = { recorded: [hotProcessor] };
