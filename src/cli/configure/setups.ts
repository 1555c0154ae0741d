import { join } from 'node:path';
import type { Config } from '../../config/schema.ts';
import { listOpenPortProblems } from '../open-port.ts';
import { print } from '../print.ts';
import { configureDebian, type DebianOptions } from './debian.ts';
import { configureFolder, reduceFolder } from './folder.ts';
import { listVersionNeeds } from './integrations.ts';
import { describeDeadLinks } from './links.ts';
import { describeOutcomes } from './outcome-texts.ts';
import { describeProxy, listProxyNeeds, readProxy } from './proxy.ts';
import { describeReceivers, listReceivers } from './receivers.ts';
import { planScrapeAccess } from './scrape-access.ts';
import { listChanged, type Outcomes } from './written-files.ts';

export const setups = ['compose', 'existing', 'debian'] as const;
export type Setup = (typeof setups)[number];

/** Writes the files of a setup, and prints the receivers and the changes. */
export function writeSetup(setup: Setup, file: string, config: Config, options: DebianOptions & { root: string }) {
  const { isDryRun = false, root } = options;
  const isShared = setup === 'existing';
  const openPort = listOpenPortProblems(file, config);
  const { folder, isHalfDone, notes, outcomes } =
    setup === 'debian'
      ? configureDebian(config, root, file, options)
      : { ...configureFolder(file, config, { isShared, isDryRun }), isHalfDone: false };
  const receivers = listReceivers(config.notify);
  const proxy = readProxy(config.proxy);
  print(
    ...(isShared && receivers.length === 0
      ? ['– no receiver in notify: your own routes get the alerts']
      : describeReceivers(receivers)),
    ...describeProxy(receivers, proxy),
    ...(isShared ? [...listVersionNeeds(receivers), ...listProxyNeeds(receivers, proxy)] : []),
    ...describeDeadLinks(config, setup),
    ...[...openPort, ...planScrapeAccess(config).problems].map((line) => `! ${line}`),
    ...describeOutcomes(outcomes, folder, isDryRun),
    ...notes,
  );
  const changedFiles = listChanged(outcomes).map((path) => join(folder, path));
  if (setup === 'debian') changedFiles.push(...removeUnusedFiles(file, config, isDryRun));
  return { outcomes, changedFiles, isHalfDone };
}

/** For the setup with Debian's packages. @returns the changed files */
export function removeUnusedFiles(file: string, config: Config, isDryRun = false): readonly string[] {
  const { folder, outcomes } = reduceFolder(file, config, isDryRun);
  const changed = listChanged(outcomes);
  if (changed.length > 0) print(...describeOutcomes(outcomes, folder, isDryRun));
  return changed.map((path) => join(folder, path));
}

export const hasConflict = (outcomes: Outcomes): boolean =>
  [...outcomes.values()].some((outcome) => outcome === 'conflict' || outcome === 'stale');
