import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import type { UsageTable } from '../../../src/report/usage.ts';
import { incusLab } from '../../support/labs/incus.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { startPrometheus } from '../../support/labs/prometheus.ts';
import { startRackwatch } from '../../support/labs/rackwatch.ts';
import { temporaryFile } from '../../support/temporary.ts';

const NAME = 'n6-c1';

describeLab(['incus6', 'prometheus'], () => {
  const lab = incusLab('6');
  beforeAll(lab.startSingle, 400_000);
  afterAll(lab.stop);

  const incus = (line: string) => lab.shell('s1', `incus ${line}`);
  /** The state of an instance has the counter of its cgroup, in nanoseconds. */
  const readCgroup = async () => JSON.parse(await incus(`query /1.0/instances/${NAME}/state`)).cpu.usage / 1e9;
  const work = () => incus(`exec ${NAME} -- sh -c 'timeout 8 sh -c "while :; do :; done"; true'`);

  test('the CPU time is that of the cgroup and of Prometheus, across restarts of the instance and of rackwatch', async () => {
    const sources = { incus: { endpoints: [`unix://${lab.socket('s1')}`], min_age: '1s' } };
    const config = { sources, read_interval: '1s' };
    const state = { expectations: { state_file: temporaryFile('state.json') } };
    const witness = await startRackwatch(config);
    let rackwatch = await startRackwatch({ ...config, ...state });
    const scrape = { job_name: 'rackwatch', static_configs: [{ targets: [new URL(witness.url).host] }] };
    const prometheus = await startPrometheus({ global: { scrape_interval: '1s' }, scrape_configs: [scrape] });
    onTestFinished(async () => void (await Promise.all([prometheus.stop(), rackwatch.stop(), witness.stop()])));
    const counter = `rackwatch_instance_cpu_seconds_total{name="${NAME}"}`;
    const ask = async (query: string) => Number((await prometheus.query(query))[0]?.value[1]);
    /** Incus caches its metrics for some seconds. */
    async function settle(): Promise<number> {
      const seconds = await readCgroup();
      const isRead = (value = Number.NaN) => Math.abs(value - seconds) < 0.1;
      await rackwatch.scrapeUntil('the counter', (page) =>
        isRead(page.find('rackwatch_instance_cpu_seconds_total', { name: NAME })[0]?.value),
      );
      await until(async () => isRead(await ask(counter)), { what: 'the counter in Prometheus' });
      return seconds;
    }

    await settle();
    await work();
    const beforeRestart = await settle();
    await incus(`restart --force ${NAME}`);
    await settle();
    await rackwatch.stop();
    await work();
    rackwatch = await startRackwatch({ ...config, ...state });
    await work();
    const seconds = beforeRestart + (await settle());

    const table = (await (await fetch(`${rackwatch.url}/api/usage?period=day`)).json()) as UsageTable;
    const counted = 3600 * (table.rows.find(({ name }) => name === NAME)?.cpuHours ?? 0);
    expect(Math.abs(counted / seconds - 1)).toBeLessThan(0.02);
    expect(Math.abs(counted / (await ask(`increase(${counter}[1h])`)) - 1)).toBeLessThan(0.02);
  }, 600_000);
});
