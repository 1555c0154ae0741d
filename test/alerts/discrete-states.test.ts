import { expect, test } from 'vitest';
import { eventStates, sensorTypeName } from '../../src/protocols/ipmi/event-states.ts';
import { alerts } from './shipped.ts';

/** Sensors whose states have their own alerts, by name. */
const separateTypes = ['power_supply', 'drive', 'memory', 'processor'];

/** The first selector of a term chooses the states. Later ones only restrict it. */
const selects = (term: string, state: string): boolean =>
  new RegExp(`^(?:${/state=~"([^"]+)"/.exec(term)?.[1]})$`).test(state);

test('every state that a board calls critical has an alert, for all types of sensors', () => {
  const { expr = '' } = alerts.find(({ alert }) => alert === 'BmcSensorFault') ?? {};
  const terms = expr.split(' or ');
  const isReported = (state: string) => terms.some((term) => selects(term, state));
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
  // A healthy state has no severity. Only a term that also requires an unhealthy sensor may select it.
  const unconditional = terms.filter((term) => !/ and on .*sensor_state\{state="noncritical"/.test(term));
  const healthyStates = states.filter(({ name, severity }) => name !== '' && severity === undefined);
  expect(healthyStates.length).toBeGreaterThan(20);
  expect(healthyStates.filter(({ name }) => unconditional.some((term) => selects(term, name)))).toEqual([]);
});
