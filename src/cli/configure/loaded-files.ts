import { globSync, lstatSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readGeneratedLogin } from '../../config/monitoring-access.ts';
import type { Config } from '../../config/schema.ts';
import type { AlertingProgram } from '../../model/watching/delivery.ts';
import { version } from '../../version.ts';
import type { Host } from '../host.ts';
import { readReloadResult } from '../runtime-files.ts';
import { showUnit } from '../units.ts';
import { packages } from './debian.ts';
import { addresses } from './links.ts';
import { listNamedFiles } from './mounts.ts';
import { OWN_RULES_FOLDER } from './own-rules.ts';
import type { Outcomes } from './written-files.ts';

/* Whether a running service has loaded its files. Their times also show the changes of an interrupted run, and edits. */

export const ask = (program: AlertingProgram, path: string, config: Config, host: Host): Promise<string> =>
  host.get(`http://${addresses[program]}${path}`, readGeneratedLogin(config, program));

/** Undefined if the program does not answer. */
export async function readLoadTimeMs(program: AlertingProgram, config: Config, host: Host) {
  const metrics = await ask(program, '/metrics', config, host).catch(() => '');
  const [, seconds] =
    new RegExp(`^${program}_config_last_reload_success_timestamp_seconds (\\S+)`, 'm').exec(metrics) ?? [];
  return seconds === undefined ? undefined : 1000 * Number(seconds);
}

/** Unlike the time of modification, the time of change cannot be copied from an older file. */
const hasChangedSince = (files: readonly string[], atMs: number): boolean =>
  files.some((file) =>
    [lstatSync, statSync].some((read) => (read(file, { throwIfNoEntry: false })?.ctimeMs ?? 0) > atMs),
  );

/** Whether the file in /etc/default has changed since the start. `hrtime` has the same clock as systemd. */
export async function hasNewFlags(host: Host, unit: string): Promise<boolean> {
  const startedAtMs = Number(await showUnit(host, unit, 'ExecMainStartTimestampMonotonic')) / 1000;
  const uptimeMs = Number(process.hrtime.bigint()) / 1e6 - startedAtMs;
  const changedAtMs = statSync(join(host.root, 'etc/default', unit), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return changedAtMs > Date.now() - uptimeMs;
}

const runsWithFlags = async (host: Host, unit: string): Promise<boolean> =>
  (await showUnit(host, unit, 'ActiveState')) === 'active' && !(await hasNewFlags(host, unit));

/** In /etc/prometheus. The programs read the files of logins and secrets whenever they need them. */
const loadedPaths = {
  prometheus: ['prometheus.yml', 'rules', OWN_RULES_FOLDER],
  alertmanager: ['alertmanager.yml', 'templates'],
};

/** @param outcomes of this run, by their path in /etc. A dry run has not written them. */
export async function isProgramCurrent(program: AlertingProgram, config: Config, host: Host, outcomes: Outcomes) {
  const paths = [`default/${packages[program]}`, ...loadedPaths[program].map((path) => `prometheus/${path}`)];
  for (const [path, outcome] of outcomes)
    if (['written', 'removed'].includes(outcome) && (paths.includes(path) || paths.includes(dirname(path))))
      return false;
  if (!(await runsWithFlags(host, packages[program]))) return false;
  const loadedAtMs = await readLoadTimeMs(program, config, host);
  const cwd = join(host.root, 'etc/prometheus');
  const files = globSync(
    loadedPaths[program].flatMap((path) => [path, `${path}/*`]),
    { cwd },
  );
  return (
    loadedAtMs !== undefined &&
    !hasChangedSince(
      files.map((file) => join(cwd, file)),
      loadedAtMs,
    )
  );
}

export async function isServiceCurrent(host: Host): Promise<boolean> {
  const { error, loadedAtMs = 0, needsRestart, release } = readReloadResult(host.root) ?? {};
  if (release !== version || error !== undefined || needsRestart) return false;
  const files = [host.serviceConfig, ...listNamedFiles(host.serviceConfig)];
  return !hasChangedSince(files, loadedAtMs) && (await runsWithFlags(host, 'rackwatch'));
}
