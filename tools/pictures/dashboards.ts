import { join } from 'node:path';
import { root } from '../docs/generated-files.ts';
import { recordHistory } from '../preview/history.ts';
import { runProgram } from '../preview/programs.ts';

/** The scenario of a recording starts after two thirds of this time. */
const RECORDED_MINUTES = 21;

const recordings = [
  { scenario: 'member-dies', speed: 1 },
  { scenario: 'rolling-reboot', speed: 3 },
] as const;

/**
 * Each picture shows the `last` minutes up to the minute `to` of a recording. Rates are too low at its start, and its
 * last scrape can be aborted.
 */
const pictures = [
  { dashboard: 'overview', scenario: 'member-dies', to: 13.75, last: 6 },
  { dashboard: 'cluster', scenario: 'member-dies', to: 20.5, last: 12 },
  { dashboard: 'maintenance', scenario: 'rolling-reboot', to: 20.5, last: 9 },
] as const;

/**
 * Renders the pictures of docs/guides/dashboards.md, and returns their paths.
 * @param data folder for the recordings of Prometheus; those that it has are used again
 */
export async function drawDashboards(data: string, log: (line: string) => void): Promise<readonly string[]> {
  await Promise.all(
    recordings.map(({ scenario, speed }) =>
      recordHistory(
        join(data, scenario),
        { minutes: RECORDED_MINUTES, scenario, server: 'lxd', sources: [], speed },
        log,
      ),
    ),
  );
  const out = join(root, 'dashboards/pictures');
  for (const { dashboard, last, scenario, to } of pictures) {
    const range = ['--data', join(data, scenario), '--minutes', String(to), '--last', String(last)];
    await runProgram(
      'npm',
      ['run', '-s', 'dashboards:preview', '--', ...range, '--only', dashboard, '--out', out],
      root,
    );
  }
  return pictures.map(({ dashboard }) => join(out, `${dashboard}.png`));
}
