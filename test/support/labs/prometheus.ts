import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../free-port.ts';
import { run, until } from './lab.ts';
import { type AlertLab, programOf } from './needs.ts';
import { Page } from './page.ts';
import { type Running, start } from './process.ts';

/** Saves a third of the CPU time of rule evaluations, at the cost of memory. */
const LESS_GARBAGE_COLLECTION = { GOGC: '800' };

/** Only for a promtool that hangs. Tests of rules have a low priority, and wait while labs use the cores. */
const PROMTOOL_TIMEOUT_MS = 15 * 60_000;

/**
 * Runs promtool and returns its output. A second thread would only add CPU time.
 * @param log a file that keeps the output
 */
export const runPromtool = (args: readonly string[], lab: AlertLab = 'alertmanager', log?: string): Promise<string> =>
  run(programOf(lab, 'promtool'), args, {
    env: { ...LESS_GARBAGE_COLLECTION, GOMAXPROCS: '1' },
    timeoutMs: PROMTOOL_TIMEOUT_MS,
    ...(log !== undefined && { log }),
  });

/** A series in the response to an instant query. */
interface Result {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [at: number, value: string];
}

interface Target {
  /** Empty after a successful scrape. */
  readonly lastError: string;
}

/** An alert that is pending or firing. */
interface ActiveAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly state: string;
  readonly activeAt: string;
}

/** A local Prometheus. */
export interface Prometheus {
  readonly url: string;
  query(promql: string): Promise<readonly Result[]>;
  /** The alerts that have these labels. */
  alerts(labels: ActiveAlert['labels']): Promise<readonly ActiveAlert[]>;
  /** State of each target. */
  targets(): Promise<readonly Target[]>;
  /** Prometheus' own metrics. */
  ownMetrics(): Promise<Page>;
  /** Reloads the configuration. `prometheus_config_last_reload_successful` shows the result. */
  reload(): void;
  /** Stops Prometheus and starts it again with the same data. */
  restart(): Promise<void>;
  log(): string;
  stop(): Promise<void>;
}

/** Starts Debian's Prometheus with this configuration (JSON is valid YAML), or with a file. */
export async function startPrometheus(
  config: object | string,
  wantedPort?: number,
  lab: AlertLab = 'alertmanager',
  flags: readonly string[] = [],
): Promise<Prometheus> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-prometheus-'));
  const file = typeof config === 'string' ? config : join(folder, 'prometheus.yml');
  if (typeof config !== 'string') writeFileSync(file, JSON.stringify(config));
  const port = wantedPort ?? (await freePort());
  const url = `http://127.0.0.1:${port}`;
  const args = [
    `--config.file=${file}`,
    `--storage.tsdb.path=${folder}/data`,
    `--web.listen-address=127.0.0.1:${port}`,
    ...flags,
  ];
  let child = await startProcess(lab, args, url);
  return {
    url,
    query: (promql) => query(url, promql),
    alerts: async (wanted) => {
      const { data } = (await (await fetch(`${url}/api/v1/alerts`)).json()) as { data: { alerts: ActiveAlert[] } };
      return data.alerts.filter(({ labels }) =>
        Object.entries(wanted).every(([name, value]) => labels[name] === value),
      );
    },
    targets: async () => {
      const { data } = (await (await fetch(`${url}/api/v1/targets`)).json()) as { data: { activeTargets: Target[] } };
      return data.activeTargets;
    },
    ownMetrics: async () => new Page(await (await fetch(`${url}/metrics`)).text()),
    reload: () => child.signal('SIGHUP'),
    restart: async () => {
      await child.stop();
      child = await startProcess(lab, args, url);
    },
    log: () => child.output(),
    stop: async () => {
      await child.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

async function startProcess(lab: AlertLab, args: readonly string[], url: string): Promise<Running> {
  const child = start('prometheus', programOf(lab, 'prometheus'), args, { env: LESS_GARBAGE_COLLECTION });
  const isReady = async () => (await fetch(`${url}/-/ready`)).ok;
  await until(isReady, { what: 'Prometheus is ready' }).catch(async (error) => {
    await child.stop();
    throw new Error(`${error.message}\n${child.output()}`, { cause: error });
  });
  return child;
}

async function query(url: string, promql: string): Promise<readonly Result[]> {
  const response = await fetch(`${url}/api/v1/query?query=${encodeURIComponent(promql)}`);
  const answer = (await response.json()) as { status: string; error?: string; data: { result: Result[] } };
  if (answer.status !== 'success') throw new Error(`${promql}: ${answer.error}`);
  return answer.data.result;
}
