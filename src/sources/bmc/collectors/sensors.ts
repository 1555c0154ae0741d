import { type Emit, emitState, gauge, info } from '../../../engine/metric.ts';
import type { BmcFacts } from '../facts.ts';
import { healthStates, type Quantity, type SensorReport } from '../hardware/hardware.ts';
import { toSensorFacts } from '../sensor-facts.ts';
import { type BmcCollector, trackUnread } from '../target.ts';

const labels = ['member', 'sensor', 'number'] as const;

const quantityMetrics = {
  temperature: gauge('bmc_temperature_celsius', { help: 'Temperature of a sensor.', labels }),
  fan_rpm: gauge('bmc_fan_speed_rpm', { help: 'Fan speed in revolutions per minute.', labels }),
  fan_ratio: gauge('bmc_fan_speed_ratio', { help: 'Fan speed as a ratio of full speed.', labels }),
  voltage: gauge('bmc_voltage_volts', { help: 'Voltage of a rail or battery.', labels }),
  current: gauge('bmc_current_amperes', { help: 'Current that a sensor measures.', labels }),
  power: gauge('bmc_power_watts', {
    help: 'Power that a sensor measures, such as that of a power supply.',
    labels,
  }),
} as const satisfies Record<Exclude<Quantity, 'other'>, unknown>;
const otherValue = gauge('bmc_sensor_value', {
  help: 'Reading of a sensor whose unit has no metric of its own.',
  labels: [...labels, 'unit'],
});
const thresholdValue = gauge('bmc_sensor_threshold', {
  help: 'Lower or upper noncritical, critical or nonrecoverable threshold of a sensor, in the unit of its reading.',
  labels: [...labels, 'threshold'],
});
const sensorState = gauge('bmc_sensor_state', {
  help: '1 for the current state of a sensor (ok, noncritical, critical, nonrecoverable or absent), 0 for the others.',
  labels: [...labels, 'state'],
});
const discreteState = gauge('bmc_discrete_state', {
  help: '1 if this state of a discrete sensor is asserted, 0 if not.',
  labels: [...labels, 'state'],
});
const unpowered = info('bmc_sensor_unpowered_info', {
  help: 'A sensor of a power supply that delivers no power, so that its state is not a fault of its own.',
  labels,
});
const skipped = gauge('bmc_sensors_skipped', {
  help: 'Number of sensors that are not exposed, by reason.',
  labels: ['member', 'reason'],
});

const inlet = gauge('bmc_inlet_temperature_celsius', {
  help: 'Temperature of the air at the inlet.',
  labels: ['member'],
});

export const sensors: BmcCollector = {
  name: 'sensors',
  help: 'All sensors with readings, thresholds and states.',
  metrics: [
    ...Object.values(quantityMetrics),
    inlet,
    otherValue,
    thresholdValue,
    sensorState,
    discreteState,
    unpowered,
    skipped,
  ],
  entryKeys: { fans: ['name', 'number'] },
  async collect({ client: { bmc, member }, emit, reportItemError, reportUnread, signal }) {
    const unread = trackUnread(reportUnread);
    const scan = await bmc.sensors(signal, reportItemError);
    unread.report(scan.unread ?? []);
    for (const sensor of scan.sensors) emitSensor(emit, member, sensor);
    const inletValues = scan.sensors.flatMap(({ isInlet, value }) => (isInlet && value !== undefined ? [value] : []));
    if (inletValues.length > 0) emit(inlet, { member }, Math.min(...inletValues));
    for (const [reason, count] of Object.entries(scan.skipped)) emit(skipped, { member, reason }, count);
    const facts = toSensorFacts(scan.sensors);
    for (const { name: sensor, number } of facts.unpoweredSensors ?? []) emit(unpowered, { member, sensor, number }, 1);
    return {
      ...facts,
      ...airTemperature(scan.sensors, inletValues),
      unreadSensors: unread.names,
    };
  },
};

/** Reuses the label objects for thresholds and states. That is safe because `emit` reads the labels immediately. */
function emitSensor(emit: Emit, member: string, report: SensorReport): void {
  const { name: sensor, number, quantity, unit = '', value } = report;
  const sensorLabels = { member, sensor, number };
  if (quantity && value !== undefined) {
    if (quantity === 'other') emit(otherValue, { member, sensor, number, unit }, value);
    else emit(quantityMetrics[quantity], sensorLabels, value);
  }
  const thresholdLabels = { member, sensor, number, threshold: '' };
  for (const [threshold, limit] of Object.entries(report.thresholds)) {
    thresholdLabels.threshold = threshold;
    emit(thresholdValue, thresholdLabels, limit);
  }
  if (report.health) emitState(emit, sensorState, sensorLabels, 'state', healthStates, report.health);
  const stateLabels = { member, sensor, number, state: '' };
  for (const { isAsserted, name } of report.states) {
    stateLabels.state = name;
    emit(discreteState, stateLabels, isAsserted ? 1 : 0);
  }
}

/** Uses the sensor `System Temp` on boards without an inlet sensor. */
function airTemperature(reports: readonly SensorReport[], inletValues: readonly number[]): Partial<BmcFacts> {
  const systemSensor = reports.find(({ name, quantity }) => quantity === 'temperature' && /^system\b/i.test(name));
  const celsius = inletValues.length > 0 ? Math.min(...inletValues) : systemSensor?.value;
  return celsius === undefined ? {} : { airCelsius: Math.round(celsius) };
}
