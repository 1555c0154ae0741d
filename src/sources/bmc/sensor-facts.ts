import type { BmcFacts, FaultySensor } from './facts.ts';
import {
  assertedStatesOf,
  type HealthState,
  healthStates,
  isFaultyHealth,
  type SensorReport,
} from './hardware/hardware.ts';
import { judgedHealthOf } from './hardware/supply-sensors.ts';

/** Matches the states of IPMI's generic event type 0Bh (redundancy). */
const isRedundancy = (state: string): boolean => /redundan|insufficient_resources/.test(state);

/** Fan sensors without a quantity only report redundancy or presence, so they do not count as fans. */
const isFan = ({ kind, quantity }: SensorReport): boolean => kind === 'fan' && quantity !== undefined;

function listFaultySensors(reports: readonly SensorReport[]): readonly FaultySensor[] {
  const faulty: FaultySensor[] = [];
  for (const report of reports) {
    const health = judgedHealthOf(report);
    if (!isFaultyHealth(health) || (report.states.length > 0 && !isFan(report))) continue;
    const { component, isInlet, kind, states, supplyEntity, ...sensor } = report;
    faulty.push({ ...sensor, health });
  }
  return faulty;
}

function toStateFacts(report: SensorReport): BmcFacts['sensorStates'][number] {
  const { component, health, kind, name: sensor, number, shared, states, supply } = report;
  return {
    sensor,
    number,
    kind,
    states: assertedStatesOf(report),
    reportsPresence: states.some(({ name }) => name === 'presence_detected' || name === 'drive_presence'),
    isUnhealthy: isFaultyHealth(health),
    shared,
    supply,
    component,
  };
}

/** Ignores discrete sensors, because the components that they monitor have their own checks. */
function findWorstState(reports: readonly SensorReport[]): HealthState | undefined {
  const healths = new Set(reports.filter(({ states }) => states.length === 0).map(judgedHealthOf));
  return healthStates.findLast((health) => health !== 'absent' && healths.has(health));
}

export function toSensorFacts(reports: readonly SensorReport[]): Partial<BmcFacts> {
  const worst = findWorstState(reports);
  return {
    fans: reports.filter(isFan).map(({ health, name, number, shared, supply, value = -1 }) =>
      // A speed of 0 is valid if the BMC also reports a health state, because fans may stop while the server is cool.
      ({ name, number, shared, supply, ...(health ? { health } : {}), hasSpeed: health ? value >= 0 : value > 0 }),
    ),
    failedFans: reports.flatMap(({ health, kind, name, quantity }) =>
      kind === 'fan' && !quantity && (health === 'critical' || health === 'nonrecoverable') ? name : [],
    ),
    faultySensors: listFaultySensors(reports),
    unpoweredSensors: reports
      .filter(({ quantity, supply }) => quantity && supply?.isDown)
      .map(({ name, number }) => ({ name, number })),
    redundancies: reports.flatMap(({ kind, name, states }) =>
      states.flatMap((state) =>
        state.isAsserted && isRedundancy(state.name) ? [{ sensor: name, kind, state: state.name }] : [],
      ),
    ),
    sensorStates: reports.filter(({ states }) => states.some(({ isAsserted }) => isAsserted)).map(toStateFacts),
    hasIntrusionSensor: reports.some(({ states }) => states.some(({ name }) => name === 'general_chassis_intrusion')),
    ...(worst ? { worstSensorState: worst } : {}),
  };
}
