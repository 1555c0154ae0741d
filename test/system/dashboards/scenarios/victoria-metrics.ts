import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { alerts } from '../../../alerts/shipped.ts';
import { until } from '../../../support/labs/lab.ts';
import { start } from '../../../support/labs/process.ts';

/** A running VictoriaMetrics at this address. */
export async function startVictoriaMetrics(url: string): Promise<{ stop(): Promise<void> }> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-victoria-metrics-'));
  const child = start('victoria-metrics', 'victoria-metrics', [
    `-storageDataPath=${folder}`,
    `-httpListenAddr=${new URL(url).host}`,
    // Includes recently written samples.
    '-search.latencyOffset=0s',
    '-search.disableCache',
  ]);
  await until(async () => (await fetch(`${url}/health`)).ok, { what: 'VictoriaMetrics is ready' });
  return {
    stop: async () => {
      await child.stop();
      rmSync(folder, { recursive: true });
    },
  };
}

interface Answer {
  readonly error?: string;
  readonly data?: {
    readonly result: readonly { readonly metric: object; readonly value: readonly [number, string] }[];
  };
}

/** Values by series at a time, from Prometheus or VictoriaMetrics. */
export async function queryValues(url: string, query: string, at: number): Promise<ReadonlyMap<string, string>> {
  const body = new URLSearchParams({ query, time: String(at), nocache: '1' });
  const answer = (await (await fetch(`${url}/api/v1/query`, { method: 'POST', body })).json()) as Answer;
  if (!answer.data) throw new Error(`${query}: ${answer.error}`);
  const rows = answer.data.result.map(({ metric, value }) => [nameOf(metric), value[1]] as const);
  return new Map(rows.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

const nameOf = (metric: object): string =>
  JSON.stringify(Object.entries(metric).toSorted(([a], [b]) => (a < b ? -1 : 1)));

/** Alerts that fire in only one of the two servers, or for different series. */
export async function differences(prometheus: string, victoria: string, at: number): Promise<readonly string[]> {
  const differing = new Set<string>();
  for (const { alert, expr } of alerts) {
    const results = await Promise.all([prometheus, victoria].map((url) => queryValues(url, expr, at)));
    const [expected, actual] = results.map((values) => JSON.stringify([...values.keys()]));
    if (expected !== actual) differing.add(alert);
  }
  return [...differing];
}
