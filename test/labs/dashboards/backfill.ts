import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../support/free-port.ts';
import { run, until } from '../../support/labs/lab.ts';
import { start } from '../../support/labs/process.ts';
import { temporaryFolder } from '../../support/temporary.ts';

/** A response of `/metrics`, and the second at which Prometheus stores it. */
export interface Scrape {
  readonly text: string;
  readonly at: number;
}

/** Only the labels that Prometheus adds by itself. The rules would recognize a job called rackwatch. */
const TARGET = 'job="homelab",instance="monitor:9947"';

/** As Prometheus does it. Some native metrics of Ceph have the label `instance`. */
const renameConflicts = (labels: string): string => labels.replaceAll(/(^|",)(job|instance)="/g, '$1exported_$2="');

function toOpenMetrics({ at, text }: Scrape): string {
  const lines = [`up{${TARGET}} 1 ${at}`];
  for (const [, name, labels, value] of text.matchAll(/^([a-zA-Z_]\w*)(?:\{(.*)\})? (\S+)(?: \d+)?$/gm))
    lines.push(`${name}{${labels ? `${renameConflicts(labels)},` : ''}${TARGET}} ${value} ${at}`);
  return `${lines.join('\n')}\n`;
}

/** Stores scrapes in the data folder of a Prometheus, so that a test need not wait for them in real time. */
export async function backfill(dataFolder: string, scrapes: readonly Scrape[]): Promise<void> {
  const file = join(temporaryFolder(), 'scrapes.txt');
  writeFileSync(file, `${scrapes.map(toOpenMetrics).join('')}# EOF\n`);
  await run('promtool', ['tsdb', 'create-blocks-from', 'openmetrics', file, dataFolder], { timeoutMs: 600_000 });
  rmSync(file);
}

/** Starts a Prometheus without rules and targets. */
export async function startOn(dataFolder: string) {
  const address = `127.0.0.1:${await freePort()}`;
  const flags = ['--config.file=/dev/null', `--storage.tsdb.path=${dataFolder}`, `--web.listen-address=${address}`];
  const child = start('prometheus', 'prometheus', flags);
  const url = `http://${address}`;
  await until(async () => (await fetch(`${url}/-/ready`)).ok, { what: 'Prometheus is ready' });
  return { url, stop: () => child.stop() };
}
