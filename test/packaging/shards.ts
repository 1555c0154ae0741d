import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { readShipped } from '../alerts/shipped.ts';
import { adapt, block } from '../docs/recipes.ts';
import { run, until } from '../support/labs/lab.ts';
import { type AlertLab, programOf } from '../support/labs/needs.ts';
import { type Rackwatch, startRackwatch } from '../support/labs/rackwatch.ts';

const SHARDS = ['0', '1', '2'];
const fleet = Array.from({ length: 30 }, (_, index) => `10.0.7.${index + 1}`);

interface DiscoveredTarget {
  readonly discoveredLabels: Readonly<Record<string, string>>;
  /** Undefined if relabelling drops the target. */
  readonly labels: Readonly<Record<string, string>>;
}

interface Configuration {
  readonly scrape_configs: readonly { readonly job_name: string; readonly relabel_configs: readonly object[] }[];
}

/** The shipped job `bmc` with the recipe before its own steps, for one of three Prometheus and its own rackwatch. */
function shard(number: string, { host }: URL): Configuration {
  const recipe = adapt(block('yaml', /hashmod/), { 'regex: "0"': `regex: "${number}"` });
  const { relabel_configs: shardSteps } = parse(recipe) as { relabel_configs: object[] };
  const shipped = parse(adapt(readShipped('prometheus.yml'), { '127.0.0.1:9947': host })) as Configuration;
  const jobs = shipped.scrape_configs.filter(({ job_name }) => job_name === 'bmc');
  return { scrape_configs: jobs.map((job) => ({ ...job, relabel_configs: [...shardSteps, ...job.relabel_configs] })) };
}

export function testShards(lab: AlertLab): void {
  let folder: string;
  let rackwatch: Rackwatch;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'rackwatch-shards-'));
    const password_file = join(folder, 'password');
    writeFileSync(password_file, 'secret', { mode: 0o600 });
    const modules = { default: { user: 'monitor', password_file } };
    const members = fleet.map((address) => ({ member: `rack7-${address.split('.')[3]}`, address }));
    rackwatch = await startRackwatch({ sources: { bmc: { fleet: { modules, members } } } });
  });

  afterAll(async () => {
    await rackwatch?.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Discovered and kept targets of a shard. promtool always waits for its timeout. */
  async function discover(number: string) {
    const file = join(folder, `shard-${number}.yml`);
    writeFileSync(file, stringify(shard(number, new URL(rackwatch.url))));
    await run(programOf(lab, 'promtool'), ['check', 'config', file]);
    const args = ['check', 'service-discovery', '--timeout=2s', file, 'bmc'];
    const discoverFleet = async () => {
      const targets = JSON.parse(await run(programOf(lab, 'promtool'), args)) as DiscoveredTarget[];
      return targets.length === fleet.length && targets;
    };
    const targets = await until(discoverFleet, { what: `shard ${number} discovers the fleet` });
    return targets.map(({ labels }) => labels).filter((labels) => Object.keys(labels).length > 0);
  }

  test('three Prometheus share a fleet: one of them probes each BMC, through its own rackwatch', async () => {
    const shards = await Promise.all(SHARDS.map(discover));
    for (const targets of shards) expect(targets.length).toBeGreaterThan(0);
    const targets = shards.flat();
    expect(targets.map(({ instance }) => instance).sort()).toEqual([...fleet].sort());
    for (const target of targets)
      expect(target).toMatchObject({
        __address__: new URL(rackwatch.url).host,
        __metrics_path__: '/probe',
        __param_target: target['instance'],
        __param_module: 'default',
      });
  });
}
