import { emitKnown, emitState, gauge } from '../../../engine/metric.ts';
import { toNumber } from '../../../protocols/snmp/value.ts';
import { uniqueEntityNames } from '../components/entities.ts';
import { readSensors } from '../components/sensors.ts';
import type { SwitchCollector } from '../device.ts';
import { powerColumns } from '../mib.ts';
import { mibMetric } from '../native.ts';

const powerStatus = mibMetric(
  'gauge',
  'cefcFRUPowerOperStatus',
  ['switch', 'entPhysicalName', 'cefcFRUPowerOperStatus'],
  'Power state of a module: 1 for the current state, 0 for the others.',
);
// CISCO-ENTITY-FRU-CONTROL-MIB, PowerOperType. The first state has the value 1.
const powerStates = [
  ...['offEnvOther', 'on', 'offAdmin', 'offDenied', 'offEnvPower', 'offEnvTemp', 'offEnvFan', 'failed'],
  ...['onButFanFail', 'offCooling', 'offConnectorRating', 'onButInlinePowerFail'],
];
const sensorValue = gauge('switch_sensor_value', {
  help: 'Reading of a sensor of ENTITY-SENSOR-MIB or CISCO-ENTITY-SENSOR-MIB, scaled to the unit in the label `unit`.',
  labels: ['switch', 'sensor', 'unit'],
});
const sensorFaulty = gauge('switch_sensor_faulty', {
  help: '1 if the switch reports the sensor as defective, 0 if not.',
  labels: ['switch', 'sensor'],
});

export const entities: SwitchCollector = {
  name: 'entities',
  help: 'Power supplies, modules and sensors, labelled with their names in ENTITY-MIB.',
  metrics: [powerStatus, sensorValue, sensorFaulty],
  async collect({ client, emit, signal }) {
    const modules = await client.walkOncePerCycle(powerColumns, signal);
    const sensors = await readSensors(client, signal);
    const names = uniqueEntityNames(await client.entities(signal), [
      ...new Set([...modules.keys(), ...sensors.keys()]),
    ]);
    for (const [index, { cefcFRUPowerOperStatus }] of modules) {
      const status = toNumber(cefcFRUPowerOperStatus);
      const labels = { switch: client.name, entPhysicalName: names.get(index) ?? index };
      if (status !== undefined)
        emitState(emit, powerStatus, labels, 'cefcFRUPowerOperStatus', powerStates, powerStates[status - 1]);
    }
    for (const [index, { isFaulty, unit, value }] of sensors) {
      const labels = { switch: client.name, sensor: names.get(index) ?? index };
      emit(sensorFaulty, labels, isFaulty ? 1 : 0);
      emitKnown(emit, sensorValue, { ...labels, unit }, value);
    }
    return undefined;
  },
};
