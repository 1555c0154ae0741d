import { readFileSync } from 'node:fs';
import { sources } from '../../src/sources/index.ts';
import { describeCommands } from './command-reference.ts';
import { describeConfig, jsonSchema } from './config-reference.ts';
import { withDelayTable } from './delay-table.ts';
import { root, updateFiles } from './generated-files.ts';
import { describeErrors, describeInsights, describeOwnMetrics, describeSource } from './metric-reference.ts';
import { withScrapeJob } from './scrape-job.ts';

function* generateFiles(): Generator<[file: string, text: string]> {
  for (const source of sources) yield [`docs/reference/metrics/${source.name}.md`, describeSource(source)];
  yield ['docs/reference/metrics/insights.md', describeInsights()];
  yield ['docs/reference/metrics/rackwatch.md', describeOwnMetrics()];
  yield ['docs/reference/errors.md', describeErrors()];
  yield ['docs/reference/configuration.md', describeConfig()];
  yield ['src/config/rackwatch.schema.json', jsonSchema()];
  yield ['docs/reference/cli.md', describeCommands()];
  yield ['docs/development/delays.md', withDelayTable(readFileSync(`${root}docs/development/delays.md`, 'utf8'))];
  yield ['README.md', withScrapeJob(readFileSync(`${root}README.md`, 'utf8'))];
}

updateFiles(generateFiles(), 'npm run docs');
