import { expect, test } from 'vitest';
import { eventStates, sensorTypeName } from '../../src/protocols/ipmi/event-states.ts';
import { alerts } from './shipped.ts';

/** Sensors whose states have their own alerts, by name. */
const separateTypes = ['power_supply', 'drive', 'memory', 'processor'];

test('every state that a board calls critical has an alert, for all types of sensors', () => {
  const { expr = '' } = alerts.find(({ alert }) => alert === 'BmcSensorFault') ?? {};
  const patterns = [...expr.matchAll(/state=~"([^"]+)"/g)].map(([, pattern = '']) => new RegExp(`^(?:${pattern})$`));
  const isReported = (state: string) => patterns.some((pattern) => pattern.test(state));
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
  // The patterns must not match healthy states.
  const healthyStates = states.filter(({ severity }) => severity === 'ok');
  expect(healthyStates.map(({ name }) => name).filter(isReported)).toEqual([]);
});
