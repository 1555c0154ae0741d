import type { LabelSet } from '../../../alerts/shipped.ts';
import { until } from '../../../support/labs/lab.ts';
import type { Prometheus } from '../../../support/labs/prometheus.ts';

/**
 * Waits until an alert fires, and returns its summary. Messages have no labels, so tests recognise them by this text.
 */
export function waitForSummary(prometheus: Prometheus, alertname: string, labels: LabelSet = {}): Promise<string> {
  const read = async () =>
    (await prometheus.alerts({ alertname, ...labels })).find(({ state }) => state === 'firing')?.annotations['summary'];
  return until(read, { what: `${alertname} fires`, timeoutMs: 150_000 });
}
