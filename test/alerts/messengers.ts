import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../support/free-port.ts';
import { type Alertmanager, startAlertmanager } from '../support/labs/alertmanager.ts';
import type { Inbox } from '../support/labs/inbox.ts';
import { until } from '../support/labs/lab.ts';
import type { AlertLab } from '../support/labs/needs.ts';
import { type Prometheus, startPrometheus } from '../support/labs/prometheus.ts';
import { slowdown } from '../support/labs/slowdown.ts';
import { copyShipped, type Replacements } from './copies.ts';
import { openReceivers } from './receivers.ts';

/** Prometheus, Alertmanager, mail server and pager with the shipped configuration files. */
export interface Messengers {
  readonly inbox: Inbox;
  readonly prometheus: Prometheus;
  readonly alertmanager: Alertmanager;
  /** Lines of the shipped files that differ in more than addresses, secrets and durations. */
  readonly differences: readonly string[];
  close(): Promise<void>;
}

interface Options {
  readonly lab: AlertLab;
  /** Port of rackwatch. */
  readonly port: number;
  /** Number of its targets. */
  readonly targets: number;
  /** PromQL matchers for alerts that must not fire when Alertmanager starts. */
  readonly silent?: string;
  /** Factor by which all intervals are shortened. */
  readonly speed: number;
  /** Maximum duration of a scrape if it is longer than usual. */
  readonly scrapeMs?: number;
  /** Port at which Prometheus scrapes node_exporter on the members. */
  readonly nodePort?: number;
  readonly prometheusFlags?: readonly string[];
}

export async function startMessengers(options: Options): Promise<Messengers> {
  const { lab, port, scrapeMs, silent = 'severity=~"critical|warning"', speed, targets } = options;
  const receivers = await openReceivers();
  const alertmanagerPort = await freePort();
  const prometheusPort = await freePort();
  const prometheusReplacements: Replacements = {
    '127.0.0.1:9947': `127.0.0.1:${port}`,
    '"127.0.0.1:9093"': `"127.0.0.1:${alertmanagerPort}"`,
    '127.0.0.1:9090': `127.0.0.1:${prometheusPort}`,
    'port=9100': `port=${options.nodePort ?? 9100}`,
  };
  const copies = copyShipped(speed, prometheusReplacements, receivers.replacements, scrapeMs);
  const prometheusFile = join(copies.folder, 'prometheus.yml');
  // Alertmanager starts later, and would otherwise wait a minute for the alerts that already fire.
  const flags = options.prometheusFlags ?? [`--rules.alert.resend-delay=${8 * slowdown}s`];
  const prometheus = await startPrometheus(prometheusFile, prometheusPort, lab, flags);
  await waitForTargets(prometheus, targets, silent).catch(async (error) => {
    await prometheus.stop();
    throw error;
  });
  const file = join(copies.folder, 'alertmanager.yml');
  const alertmanager = await startAlertmanager({ lab, file, port: alertmanagerPort, caFile: receivers.caFile });
  return {
    inbox: receivers.inbox,
    prometheus,
    alertmanager,
    differences: copies.differences,
    close: async () => {
      await prometheus.stop();
      await alertmanager.stop();
      await receivers.close();
      rmSync(copies.folder, { recursive: true, force: true });
    },
  };
}

/**
 * rackwatch needs half a minute of real time for its start, so the shortened rules report it as down. Receivers are only
 * started afterwards, and Prometheus drops its alerts until then.
 */
async function waitForTargets(prometheus: Prometheus, targets: number, silent: string): Promise<void> {
  const areTargetsUp = async () => {
    const targetsUp = await prometheus.query('rackwatch_target_up == 1');
    const unexpected = await prometheus.query(
      `ALERTS{alertstate="firing", alertname!="PrometheusAlertsDropped", ${silent}}`,
    );
    const hasStarted = (await prometheus.query('changes(rackwatch_alerts_timestamp_seconds[1m]) > 1')).length > 0;
    if (hasStarted && targetsUp.length >= targets && unexpected.length === 0) return true;
    throw new Error(`${targetsUp.length} targets; ${unexpected.map(({ metric }) => JSON.stringify(metric)).join()}`);
  };
  await until(areTargetsUp, { what: 'rackwatch has started with all targets, and no alert fires', timeoutMs: 180_000 });
}
