import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { sum } from '../../../src/engine/lists.ts';
import type { UsageTable } from '../../../src/report/usage.ts';
import { incusLab } from '../../support/labs/incus.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { Page } from '../../support/labs/page.ts';
import { startPrometheus } from '../../support/labs/prometheus.ts';
import { startRackwatch } from '../../support/labs/rackwatch.ts';
import { temporaryFile } from '../../support/temporary.ts';

const NAME = 'n6-c1';

describeLab(['incus6', 'prometheus'], () => {
  const lab = incusLab('6');
  beforeAll(lab.startSingle, 400_000);
  afterAll(lab.stop);

  const incus = (line: string) => lab.shell('s1', `incus ${line}`);
  /** The counters of the cgroup, as Incus prints them. It caches them for 8 s, so they must stand still for longer. */
  async function readCgroup(): Promise<number> {
    let previous = Number.NaN;
    const read = async () => {
      const page = new Page(await incus('query /1.0/metrics | grep ^incus_cpu_seconds_total'));
      const seconds = sum(
        page
          .find('incus_cpu_seconds_total', { name: NAME })
          .flatMap(({ labels, value }) => (labels['mode'] === 'idle' ? [] : value)),
      );
      const isStill = Math.abs(seconds - previous) < 0.05;
      previous = seconds;
      return isStill;
    };
    await until(read, { what: 'an idle instance', everyMs: 9000, timeoutMs: 90_000 });
    return previous;
  }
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
    const readCounted = async () => {
      await rackwatch.scrape();
      const { rows } = (await (await fetch(`${rackwatch.url}/api/usage?period=day`)).json()) as UsageTable;
      return 3600 * (rows.find(({ name }) => name === NAME)?.cpuHours ?? 0);
    };

    await until(async () => (await ask(counter)) >= 0, { what: 'the counter in Prometheus' });
    await work();
    const beforeRestart = await readCgroup();
    await incus(`restart --force ${NAME}`);
    await readCgroup();
    await rackwatch.stop();
    await work();
    rackwatch = await startRackwatch({ ...config, ...state });
    await work();
    const seconds = beforeRestart + (await readCgroup());

    const counted = await readCounted();
    expect(Math.abs(counted / seconds - 1)).toBeLessThan(0.02);
    expect(Math.abs(counted / (await ask(`increase(${counter}[1h])`)) - 1)).toBeLessThan(0.02);
  }, 600_000);
});
