import { writeFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { alertsFolder, listShipped } from '../../alerts/shipped.ts';
import { createCluster, faults, observe } from '../../checks/clusters/cluster.ts';
import { anyKind } from '../../checks/clusters/properties.ts';
import { seriesOf } from '../../checks/clusters/samples.ts';
import { buildCatalogue } from '../../support/catalogue.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { runPromtool } from '../../support/labs/prometheus.ts';
import { labelsOf } from '../../support/promql.ts';
import { temporaryFile } from '../../support/temporary.ts';

const sample = (count: number) => fc.sample(fc.gen(), { numRuns: count });

/** Twenty healthy clusters in one Prometheus. */
const healthy = sample(20).flatMap((value, i) => [...seriesOf(observe(createCluster(anyKind(value))), `cluster ${i}`)]);

/** Clusters with one fault each. Their members have the same names as those of the healthy ones. */
const faulty = Array.from({ length: 20 }, (_, i) => Object.values(faults)[i * 2]).flatMap((inject, i) => {
  // Not every cluster has the thing that is to fail.
  for (const value of sample(20)) {
    const dice = anyKind(value);
    const cluster = createCluster(dice);
    if (inject?.(cluster, dice) !== undefined) return [...seriesOf(observe(cluster), `faulty ${i}`)];
  }
  return [];
});

describeLab('promtool', () => {
  test('the series are the same as those of rackwatch', () => {
    const catalogue = buildCatalogue();
    expect([...healthy, ...faulty].flatMap(([series]) => labelsOf(series, catalogue).problems)).toEqual([]);
  });

  test('no shipped alert fires for healthy clusters of any kind', async () => {
    const path = temporaryFile('clusters.yml');
    writeFileSync(path, twoHours(healthy, [[`ALERTS{${firing}}`, []]]));
    expect(await runPromtool(['test', 'rules', path])).toContain('SUCCESS');
  });

  test('a fault in one cluster raises no alert for another one with the same names', async () => {
    const path = temporaryFile('fleet.yml');
    const others = [`ALERTS{${firing}, cluster!~"faulty.*"}`, []] as const;
    const own = [`count(ALERTS{${firing}, cluster=~"faulty.*"}) > bool 5`, [{ labels: '{}', value: 1 }]] as const;
    writeFileSync(path, twoHours([...healthy, ...faulty], [others, own]));
    expect(await runPromtool(['test', 'rules', path])).toContain('SUCCESS');
  });
});

const firing = 'alertstate="firing", severity!="none"';

const twoHours = (
  series: readonly (readonly [name: string, value: number])[],
  expected: readonly (readonly [expr: string, samples: readonly object[]])[],
): string =>
  stringify({
    rule_files: listShipped('rules', '.yml').map((file) => `${alertsFolder}rules/${file}`),
    evaluation_interval: '10m',
    tests: [
      {
        interval: '1m',
        input_series: series.map(([name, value]) => ({ series: name, values: `${value}x125` })),
        promql_expr_test: expected.map(([expr, samples]) => ({ expr, eval_time: '2h', exp_samples: samples })),
      },
    ],
  });
