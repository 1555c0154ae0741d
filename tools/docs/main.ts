import { readFileSync } from 'node:fs';
import type { z } from 'zod';
import { sources } from '../../src/sources/index.ts';
import { describeCommands } from './command-reference.ts';
import { describeConfig, jsonSchema } from './config-reference.ts';
import { withDelayTable } from './delay-table.ts';
import { root, updateFiles } from './generated-files.ts';
import { describeErrors, describeInsights, describeOwnMetrics, describeSource } from './metric-reference.ts';
import { withScrapeJob } from './scrape-job.ts';
import { withExamples } from './source-examples.ts';

function* generateFiles(): Generator<[file: string, text: string]> {
  for (const source of sources) yield [`src/sources/${source.name}/METRICS.md`, describeSource(source)];
  yield ['src/insights/METRICS.md', describeInsights()];
  yield ['src/telemetry/METRICS.md', describeOwnMetrics()];
  yield ['src/engine/ERRORS.md', describeErrors()];
  yield ['src/config/CONFIGURATION.md', describeConfig()];
  yield ['src/config/rackwatch.schema.json', jsonSchema()];
  yield ['docs/reference/cli.md', describeCommands()];
  yield ['docs/reference/metrics.md', withSourceTable(readFileSync(`${root}docs/reference/metrics.md`, 'utf8'))];
  yield ['docs/reference/delays.md', withDelayTable(readFileSync(`${root}docs/reference/delays.md`, 'utf8'))];
  yield ['README.md', withScrapeJob(readFileSync(`${root}README.md`, 'utf8'))];
  yield ['docs/guides/add-sources.md', withExamples(readFileSync(`${root}docs/guides/add-sources.md`, 'utf8'))];
}

/** Replaces the rows of the sources in the table of docs/reference/metrics.md. */
const withSourceTable = (page: string): string =>
  page.replace(
    /(\| source \| .*\n\|[-|]+\n)(?:\| `.*\n)*/,
    (_table, head: string) => head + sources.map(rowOf).join(''),
  );

function rowOf({ configSchema, name }: (typeof sources)[number]): string {
  const description = (configSchema as z.ZodType).meta()?.description ?? '';
  const folder = `../../src/sources/${name}`;
  return `| \`${name}\` | ${description} | [README](${folder}/README.md) | [METRICS](${folder}/METRICS.md) |\n`;
}

updateFiles(generateFiles(), 'npm run docs');
