import { rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { listen } from '../../../../src/demo/server.ts';
import { copyShipped, differences, type Replacements } from '../../../alerts/copies.ts';
import { limitDurations } from '../../../alerts/limited-durations.ts';
import { openReceivers } from '../../../alerts/receivers.ts';
import { listShipped, readShipped } from '../../../alerts/shipped.ts';
import { freePort } from '../../../support/free-port.ts';
import { startAlertmanager } from '../../../support/labs/alertmanager.ts';
import { runFirst } from '../../../support/labs/priority.ts';
import { type Prometheus, startPrometheus } from '../../../support/labs/prometheus.ts';
import { startWatchedRack, type WatchedRack } from './watched-rack.ts';

/** Simulated rack, rackwatch, Prometheus and Alertmanager with short intervals. */
export interface WatchedStack {
  readonly rack: WatchedRack;
  readonly prometheus: Prometheus;
  /** Lines of the shipped files that differ in more than addresses, secrets and durations. */
  readonly differences: readonly string[];
  /** Makes the targets of node_exporter answer like a rackwatch of release 0.9. */
  addOtherRelease(): void;
  /** Adds an invalid rule to Prometheus. */
  loadFailingRule(): void;
  /** Adds a second address of the Alertmanager, so that the mesh seems incomplete. */
  scrapeTwoAlertmanagers(): void;
  /** Reloads Prometheus with an invalid file. */
  breakPrometheusConfiguration(): void;
  stopAlertmanager(): Promise<void>;
  /** Makes mail server, pager and dead man's switch refuse connections. */
  closeReceivers(): Promise<void>;
  close(): Promise<void>;
}

/** Many-to-many matching, which is an error in Prometheus. */
const failingRule = `groups:
  - name: failing
    rules:
      - record: source:failing
        expr: rackwatch_target_up * on (source) rackwatch_target_up
`;

export async function startWatchedStack(speed: number): Promise<WatchedStack> {
  runFirst();
  const receivers = await openReceivers();
  const rack = await startWatchedRack(speed);
  const [port, prometheusPort] = [await freePort(), await freePort()];
  let pageOfHosts = '';
  const hosts = await listen(
    createServer((_, response) => response.writeHead(200, { 'content-type': 'text/plain' }).end(pageOfHosts)),
  );
  const addresses = rack.ports.map((rackwatchPort) => `127.0.0.1:${rackwatchPort}`);
  const prometheusReplacements: Replacements = {
    '["127.0.0.1:9947"]': JSON.stringify(addresses),
    '127.0.0.1:9947': addresses[0] ?? '',
    'lxd?port=9100': `lxd?port=${hosts.port}`,
    '127.0.0.1:9093': `127.0.0.1:${port}`,
    '127.0.0.1:9090': `127.0.0.1:${prometheusPort}`,
  };
  const copies = copyShipped(speed, prometheusReplacements, receivers.replacements);
  const rules = limitRules(copies.folder, speed);
  const file = join(copies.folder, 'prometheus.yml');
  const prometheus = await startPrometheus(file, prometheusPort);
  const alertmanager = await startAlertmanager({
    ...({ lab: 'alertmanager', file: join(copies.folder, 'alertmanager.yml'), port } as const),
    caFile: receivers.caFile,
  });
  let configuration = copies.prometheus;
  const configure = (from: RegExp | string, to: string) => {
    configuration = configuration.replace(from, to);
    writeFileSync(file, configuration);
    prometheus.reload();
  };
  let stopping: Promise<void> | undefined;
  const stopAlertmanager = () => {
    stopping ??= alertmanager.stop();
    return stopping;
  };
  let closing: Promise<void> | undefined;
  const closeReceivers = () => {
    closing ??= receivers.close();
    return closing;
  };
  return {
    rack,
    prometheus,
    closeReceivers,
    stopAlertmanager,
    differences: [...rules, ...copies.differences],
    addOtherRelease: () => {
      pageOfHosts = 'rackwatch_build_info{cluster="old"} 1\n';
    },
    loadFailingRule: () => {
      writeFileSync(join(copies.folder, 'rules/failing.yml'), failingRule);
      configure('rule_files:\n', 'rule_files:\n  - rules/failing.yml\n');
    },
    scrapeTwoAlertmanagers: () =>
      configure(/(job_name: alertmanager[^[]+\[)"127\.0\.0\.1:(\d+)"/, '$1"127.0.0.1:$2", "localhost:$2"'),
    breakPrometheusConfiguration: () => configure(/^/, 'scrape_configs: [\n'),
    close: async () => {
      await prometheus.stop();
      await stopAlertmanager();
      await closeReceivers();
      await hosts.close();
      await rack.close();
      rmSync(copies.folder, { recursive: true, force: true });
    },
  };
}

/** Replaces the rules. Returns lines that differ from the shipped ones in more than durations. */
function limitRules(folder: string, speed: number): readonly string[] {
  return listShipped('rules', '.yml').flatMap((name) => {
    const shipped = readShipped(`rules/${name}`);
    const limited = limitDurations(shipped, speed);
    writeFileSync(join(folder, 'rules', name), limited);
    return differences(shipped, limited, {});
  });
}
