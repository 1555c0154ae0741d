import type { Config } from '../../config/schema.ts';
import { listOpenPortProblems } from '../open-port.ts';
import { print } from '../print.ts';
import { configureDebian } from './debian.ts';
import { configureFolder } from './folder.ts';
import { listVersionNeeds } from './integrations.ts';
import { describeDeadLinks } from './links.ts';
import { describeProxy, listProxyNeeds, readProxy } from './proxy.ts';
import { describeReceivers, listReceivers } from './receivers.ts';
import { planScrapeAccess } from './scrape-access.ts';
import { describeOutcomes, type Outcomes } from './written-files.ts';

export const setups = ['compose', 'existing', 'debian'] as const;
export type Setup = (typeof setups)[number];

/** Writes the files of a setup, and prints the receivers and the changes. @param isReloadPending see `configureDebian` */
export function writeSetup(setup: Setup, file: string, config: Config, root: string, isReloadPending = false) {
  const isShared = setup === 'existing';
  const openPort = listOpenPortProblems(file, config);
  const { folder, isHalfDone, notes, outcomes } =
    setup === 'debian'
      ? configureDebian(config, root, file, isReloadPending)
      : { ...configureFolder(file, config, isShared), isHalfDone: false };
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
    ...describeOutcomes(outcomes, folder),
    ...notes,
  );
  return { outcomes, isHalfDone };
}

export const hasConflict = (outcomes: Outcomes): boolean =>
  [...outcomes.values()].some((outcome) => outcome === 'conflict' || outcome === 'stale');
