import { dirname, resolve } from 'node:path';
import { insights } from '../insights/index.ts';
import { isSingleServer } from '../model/members/cluster-size.ts';
import { sources } from '../sources/index.ts';
import { createLogger } from '../telemetry/logger.ts';
import { checkAsService } from './check-as-service.ts';
import { compareRunningFiles } from './configure/running-files.ts';
import { findDeliveryGaps, findReportProblems } from './doctor/delivery.ts';
import { examine } from './doctor/examination.ts';
import { showProgress } from './doctor/progress.ts';
import { isOk } from './doctor/report.ts';
import { askService } from './doctor/service.ts';
import { findStateProblems } from './doctor/state-folder.ts';
import { renderReport } from './doctor/text.ts';
import { hasPendingKeys } from './init/pending-key.ts';
import { shouldUseColour } from './layout.ts';
import { openApp, pickSourcesAndStateFile } from './open-app.ts';
import type { CliOptions } from './options.ts';
import { suggestCommand } from './suggest-command.ts';

const describeUnfinishedInit = (file: string): readonly string[] =>
  hasPendingKeys(dirname(resolve(file)))
    ? [`init has not finished, and may have left a key with full access. Run: ${suggestCommand('init', file)}`]
    : [];

/** Reads every target once and prints a report. Returns 1 if a read fails, a name matches nothing, or alerts reach nobody. */
export async function doctor({
  config: file = '',
  json = false,
  source: sourceNames = [],
}: CliOptions): Promise<number> {
  const { config, problems: ofConfig, warnings } = checkAsService(file);
  const ofState = findStateProblems(config.expectations.state_file, ofConfig);
  const problems = [...ofConfig, ...ofState, ...describeUnfinishedInit(file)];
  const app = openApp(file, {
    config: pickSourcesAndStateFile(config, sourceNames, file),
    log: createLogger('silent'),
    compareFiles: compareRunningFiles(file),
  });
  for (const line of problems) process.stderr.write(`${line}\n`);
  for (const line of warnings) process.stderr.write(`${line} (warning)\n`);
  const gaps = await Promise.all([findDeliveryGaps(config), findReportProblems(config)]);
  for (const line of gaps.flat()) process.stderr.write(`${line}\n`);
  const endProgress = showProgress(app, process.stderr);
  try {
    const service = await askService(file);
    if (sourceNames.length === 0) await app.delivery.readOnce(service.delivery);
    const fullReport = await examine(app, sources, insights, service.isScraped).finally(endProgress);
    // With --source, the other sources are left out on purpose.
    const ofSelected = fullReport.not_verified.filter(({ source }) => sourceNames.includes(source));
    const report =
      sourceNames.length > 0 ? { ...fullReport, not_configured: [], not_verified: ofSelected } : fullReport;
    const input = app.evaluator.records.latest?.input;
    const text = json
      ? `${JSON.stringify(report, null, 2)}\n`
      : renderReport(report, {
          colour: shouldUseColour(process.stdout, process.env),
          isSingleServer: input !== undefined && isSingleServer(input),
        });
    await new Promise((resolve) => process.stdout.write(text, resolve));
    return isOk(report) && problems.length === 0 ? 0 : 1;
  } finally {
    await app.close();
  }
}
