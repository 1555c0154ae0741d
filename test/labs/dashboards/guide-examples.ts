import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { buildCatalogue } from '../../support/catalogue.ts';
import { labelsOf } from '../../support/promql.ts';
import { toTestFile } from './cases.ts';

const guide = readFileSync(new URL('../../../docs/reference/metrics.md', import.meta.url), 'utf8');

/** By family, the values of a busy instance, of an idle one, and of a busy one without limits. */
const values = {
  memory_used_bytes: ['95x10', '10x10', '95x10'],
  memory_limit_bytes: ['100x10', '100x10'],
  cpu_seconds_total: ['0+15x10', '0+3x10', '0+60x10'],
  cpu_limit_cores: ['0.25x10', '1x10'],
  root_disk_used_bytes: ['15x10', '1x10', '15x10'],
  root_disk_size_bytes: ['16x10', '16x10'],
  network_transmit_bytes_total: ['0+1006632960x10', '0+60x10'],
  disk_written_bytes_total: ['0+600x10', '0+60x10', '0+120x10'],
};

const names = ['busy', 'idle', 'unlimited'];
const labelsOfInstance = (name = 'busy') => `{project="p", name="${name}", member="m"}`;

/** The results of the examples, in the order of the guide. */
const results = [
  { [labelsOfInstance()]: 0.95 },
  { [labelsOfInstance()]: 1 },
  { [labelsOfInstance()]: 0.9375 },
  { [labelsOfInstance()]: 2 ** 27 },
  { '{project="p"}': 13 },
];

/** Test for promtool: the examples of the metrics guide find the right instances. */
export function guideExamples(): string {
  const examples = /```promql\n(.*?)```/s.exec(guide)?.[1]?.match(/^[^#\n].*/gm) ?? [];
  expect(examples).toHaveLength(results.length);
  const catalogue = buildCatalogue();
  expect(examples.flatMap((example) => labelsOf(example, catalogue).problems)).toEqual([]);
  const series = Object.entries(values).flatMap(([family, ofInstances]) =>
    ofInstances.map((samples, index) => [`rackwatch_instance_${family}${labelsOfInstance(names[index])}`, samples]),
  );
  return toTestFile({
    series: Object.fromEntries(series),
    results: examples.map((example, index) => [example, results[index] ?? {}]),
  });
}
