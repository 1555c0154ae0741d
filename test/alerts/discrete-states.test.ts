import { expect, test } from 'vitest';
import { isFaultState } from '../../src/checks/hardware/sensor-states.ts';
import { eventStates, sensorTypeName } from '../../src/protocols/ipmi/event-states.ts';

/** Sensors whose states have their own alerts, by name. */
const separateTypes = ['power_supply', 'drive', 'memory', 'processor'];

test('every state that a board calls critical has an alert, for all types of sensors', () => {
  const isReported = (state: string, isUnhealthy = true) =>
    isFaultState(state, { isUnhealthy, reportsPresence: false });
  const sensorTypes = Array.from({ length: 64 }, (_, type) => type).filter((type) => {
    return !separateTypes.includes(sensorTypeName(type));
  });
  const states = [
    ...sensorTypes.flatMap((type) => eventStates(0x6f, type)),
    ...Array.from({ length: 13 }, (_, type) => eventStates(type, 0)).flat(),
  ];
  const criticalStates = states.filter(({ severity }) => severity === 'critical' || severity === 'nonrecoverable');
  expect(criticalStates.length).toBeGreaterThan(20);
  expect(criticalStates.map(({ name }) => name).filter((name) => !isReported(name))).toEqual([]);
  // A state without a severity only counts on an unhealthy sensor.
  const healthyStates = states.filter(({ name, severity }) => name !== '' && severity === undefined);
  expect(healthyStates.length).toBeGreaterThan(20);
  expect(healthyStates.filter(({ name }) => isReported(name, false))).toEqual([]);
});
