import { expect, test } from 'vitest';
import { readsFamily } from '../../../src/checks/framework/metric-names.ts';
import { readShippedAlerts } from '../../../src/cli/alerts/shipped-alerts.ts';
import { alertByMetric, isInformative, listedMetrics, listedName } from '../../../tools/docs/metric-faults.ts';
import { ownMetrics } from '../../support/catalogue.ts';

const alerts = readShippedAlerts();
const metrics = [...new Set(ownMetrics().map(({ name }) => listedName(name)))];
const isRead = (metric: string): boolean => alerts.some((alert) => readsFamily(alert.metrics, metric));

test('each fault that a metric shows has an alert', () => {
  const withoutAlert = metrics.filter((name) => !isRead(name) && !alertByMetric.has(name) && !isInformative(name));
  expect(withoutAlert, 'add an alert or a check, or list the metric in tools/docs/metric-faults.ts').toEqual([]);
});

test('the lists only contain metrics without an alert, each once', () => {
  expect(listedMetrics.filter((name) => !metrics.includes(name) || isRead(name))).toEqual([]);
  expect(new Set(listedMetrics).size).toBe(listedMetrics.length);
});

test('the alerts in the list exist', () => {
  const names = new Set(alerts.map(({ name }) => name));
  expect([...new Set(alertByMetric.values())].filter((alert) => !names.has(alert))).toEqual([]);
});
