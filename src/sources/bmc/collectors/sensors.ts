import { type Emit, emitState, gauge } from '../../../engine/metric.ts';
import type { BmcFacts } from '../facts.ts';
import { healthStates, type Quantity, type SensorReport } from '../hardware/hardware.ts';
import { type BmcCollector, trackMissing } from '../target.ts';

const labels = ['member', 'sensor', 'number'] as const;

const byQuantity = {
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
const other = gauge('bmc_sensor_value', {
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
  metrics: [...Object.values(byQuantity), inlet, other, thresholdValue, sensorState, discreteState, skipped],
  async collect({ client: { bmc, member }, emit, reportItemError, signal }) {
    const missing = trackMissing(reportItemError);
    const scan = await bmc.sensors(signal, missing.reportItemError);
    for (const sensor of scan.sensors) emitSensor(emit, member, sensor);
    const inlets = scan.sensors.flatMap(({ isInlet, value }) => (isInlet && value !== undefined ? [value] : []));
    if (inlets.length > 0) emit(inlet, { member }, Math.min(...inlets));
    for (const [reason, count] of Object.entries(scan.skipped)) emit(skipped, { member, reason }, count);
    return {
      ...readFacts(scan.sensors),
      ...airTemperature(scan.sensors, inlets),
      fansComplete: missing.isComplete && !scan.skipped['failed'],
    };
  },
};

/** Reuses one object of labels for all thresholds and one for all states, because `emit` reads it immediately. */
function emitSensor(emit: Emit, member: string, report: SensorReport): void {
  const { name: sensor, number, quantity, unit = '', value } = report;
  const id = { member, sensor, number };
  if (quantity && value !== undefined) {
    if (quantity === 'other') emit(other, { member, sensor, number, unit }, value);
    else emit(byQuantity[quantity], id, value);
  }
  const thresholdLabels = { member, sensor, number, threshold: '' };
  for (const [threshold, limit] of Object.entries(report.thresholds)) {
    thresholdLabels.threshold = threshold;
    emit(thresholdValue, thresholdLabels, limit);
  }
  if (report.health) emitState(emit, sensorState, id, 'state', healthStates, report.health);
  const stateLabels = { member, sensor, number, state: '' };
  for (const { isAsserted, name } of report.states) {
    stateLabels.state = name;
    emit(discreteState, stateLabels, isAsserted ? 1 : 0);
  }
}

/** Uses the sensor `System Temp` on boards without an inlet sensor. */
function airTemperature(reports: readonly SensorReport[], inlets: readonly number[]): Partial<BmcFacts> {
  const system = reports.find(({ name, quantity }) => quantity === 'temperature' && /^system\b/i.test(name))?.value;
  const celsius = inlets.length > 0 ? Math.min(...inlets) : system;
  return celsius === undefined ? {} : { airCelsius: Math.round(celsius) };
}

/** Matches the states of IPMI's generic event type 0Bh (redundancy). */
const isRedundancy = (state: string): boolean => /redundan|insufficient_resources/.test(state);

function readFacts(reports: readonly SensorReport[]): Partial<BmcFacts> {
  // Ignores discrete sensors, because the components that they monitor have their own checks.
  const healths = reports.flatMap(({ health, states }) =>
    health && health !== 'absent' && states.length === 0 ? [health] : [],
  );
  const worst = healths.toSorted((a, b) => healthStates.indexOf(b) - healthStates.indexOf(a))[0];
  return {
    // Sensors without a speed report redundancy or presence, and are not fans.
    fans: reports.flatMap(({ health, kind, name, number, quantity, value = -1 }) =>
      // If the BMC reports a health, a speed of 0 is not a fault, because fans may stop while the server is cool.
      kind === 'fan' && quantity
        ? [{ name, number, ...(health ? { health } : {}), hasSpeed: health ? value >= 0 : value > 0 }]
        : [],
    ),
    redundancies: reports.flatMap(({ kind, name, states }) =>
      states.flatMap((state) =>
        state.isAsserted && isRedundancy(state.name) ? [{ sensor: name, kind, state: state.name }] : [],
      ),
    ),
    sensorStates: reports.flatMap(({ name: sensor, number, states }) => {
      const asserted = states.flatMap(({ isAsserted, name }) => (isAsserted ? [name] : []));
      const hasPresence = states.some(({ name }) => name === 'presence_detected');
      return asserted.length > 0 ? [{ sensor, number, states: asserted, hasPresence }] : [];
    }),
    hasIntrusionSensor: reports.some(({ states }) => states.some(({ name }) => name === 'general_chassis_intrusion')),
    ...(worst ? { worstSensorState: worst } : {}),
  };
}
