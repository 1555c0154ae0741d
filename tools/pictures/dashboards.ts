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

/** Each picture shows these minutes of a recording. The first minutes have no rates yet. */
const pictures = [
  { dashboard: 'overview', scenario: 'member-dies', from: 4, to: 14 },
  { dashboard: 'cluster', scenario: 'member-dies', from: 9, to: 21 },
  { dashboard: 'maintenance', scenario: 'rolling-reboot', from: 12, to: 21 },
] as const;

/**
 * Renders the pictures of dashboards/README.md, and returns their paths.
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
  for (const { dashboard, from, scenario, to } of pictures) {
    const range = ['--data', join(data, scenario), '--minutes', String(to), '--last', String(to - from)];
    await runProgram(
      'npm',
      ['run', '-s', 'dashboards:preview', '--', ...range, '--only', dashboard, '--out', out],
      root,
    );
  }
  return pictures.map(({ dashboard }) => join(out, `${dashboard}.png`));
}
