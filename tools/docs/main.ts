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
  for (const source of sources) yield [`docs/reference/metrics/${source.name}.md`, describeSource(source)];
  yield ['docs/reference/metrics/insights.md', describeInsights()];
  yield ['docs/reference/metrics/rackwatch.md', describeOwnMetrics()];
  yield ['docs/reference/errors.md', describeErrors()];
  yield ['docs/reference/configuration.md', describeConfig()];
  yield ['src/config/rackwatch.schema.json', jsonSchema()];
  yield ['docs/reference/cli.md', describeCommands()];
  yield ['docs/reference/metrics.md', withSourceTable(readFileSync(`${root}docs/reference/metrics.md`, 'utf8'))];
  yield ['docs/development/delays.md', withDelayTable(readFileSync(`${root}docs/development/delays.md`, 'utf8'))];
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
  return `| \`${name}\` | ${description} | [README](../systems/${name}.md) | [METRICS](metrics/${name}.md) |\n`;
}

updateFiles(generateFiles(), 'npm run docs');
