import { type Emit, emitState, gauge } from '../../../engine/metric.ts';
import type { BmcFacts, FaultySensor } from '../facts.ts';
import { healthStates, type Quantity, type SensorReport } from '../hardware/hardware.ts';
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
  metrics: [...Object.values(quantityMetrics), inlet, otherValue, thresholdValue, sensorState, discreteState, skipped],
  entryKeys: { fans: ['name', 'number'] },
  async collect({ client: { bmc, member }, emit, reportItemError, reportUnread, signal }) {
    const unread = trackUnread(reportUnread);
    const scan = await bmc.sensors(signal, reportItemError);
    unread.report(scan.unread ?? []);
    for (const sensor of scan.sensors) emitSensor(emit, member, sensor);
    const inletValues = scan.sensors.flatMap(({ isInlet, value }) => (isInlet && value !== undefined ? [value] : []));
    if (inletValues.length > 0) emit(inlet, { member }, Math.min(...inletValues));
    for (const [reason, count] of Object.entries(scan.skipped)) emit(skipped, { member, reason }, count);
    return {
      ...readFacts(scan.sensors),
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

/** Matches the states of IPMI's generic event type 0Bh (redundancy). */
const isRedundancy = (state: string): boolean => /redundan|insufficient_resources/.test(state);

/** Fan sensors without a quantity only report redundancy or presence, so they do not count as fans. */
const isFan = ({ kind, quantity }: SensorReport): boolean => kind === 'fan' && quantity !== undefined;

const listFaultySensors = (reports: readonly SensorReport[]): readonly FaultySensor[] =>
  reports.flatMap((report) => {
    if (report.health === undefined || report.health === 'ok' || report.health === 'absent') return [];
    if (report.states.length > 0 && !isFan(report)) return [];
    const { entity: _entity, isInlet: _isInlet, kind: _kind, states: _states, ...sensor } = report;
    const isNameShared = reports.some((other) => other !== report && other.name === report.name);
    return [{ ...sensor, health: report.health, isNameShared }];
  });

function readFacts(reports: readonly SensorReport[]): Partial<BmcFacts> {
  // Ignores discrete sensors, because the components that they monitor have their own checks.
  const healths = reports.flatMap(({ health, states }) =>
    health && health !== 'absent' && states.length === 0 ? [health] : [],
  );
  const worst = healths.toSorted((a, b) => healthStates.indexOf(b) - healthStates.indexOf(a))[0];
  return {
    fans: reports.filter(isFan).map(({ health, name, number, value = -1 }) =>
      // A speed of 0 is valid if the BMC also reports a health state, because fans may stop while the server is cool.
      ({ name, number, ...(health ? { health } : {}), hasSpeed: health ? value >= 0 : value > 0 }),
    ),
    failedFans: reports.flatMap(({ health, kind, name, quantity }) =>
      kind === 'fan' && !quantity && (health === 'critical' || health === 'nonrecoverable') ? name : [],
    ),
    faultySensors: listFaultySensors(reports),
    redundancies: reports.flatMap(({ kind, name, states }) =>
      states.flatMap((state) =>
        state.isAsserted && isRedundancy(state.name) ? [{ sensor: name, kind, state: state.name }] : [],
      ),
    ),
    sensorStates: reports.flatMap(({ health, kind, name: sensor, number, states }) => {
      const asserted = states.flatMap(({ isAsserted, name }) => (isAsserted ? [name] : []));
      const reportsPresence = states.some(({ name }) => name === 'presence_detected' || name === 'drive_presence');
      if (asserted.length === 0) return [];
      const isNumberShared = reports.some(
        (other) => other.number === number && other.name !== sensor && other.states.length > 0,
      );
      const isUnhealthy = health !== undefined && health !== 'ok' && health !== 'absent';
      return [
        {
          sensor,
          number,
          kind,
          states: asserted,
          reportsPresence,
          isUnhealthy,
          ...(isNumberShared && { isNumberShared }),
        },
      ];
    }),
    hasIntrusionSensor: reports.some(({ states }) => states.some(({ name }) => name === 'general_chassis_intrusion')),
    ...(worst ? { worstSensorState: worst } : {}),
  };
}
