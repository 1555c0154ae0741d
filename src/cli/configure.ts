import { dirname, resolve } from 'node:path';
import { loadConfig } from '../config/load.ts';
import type { Config } from '../config/schema.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { configureDebian, restartCommand } from './configure/debian.ts';
import { configureFolder } from './configure/folder.ts';
import { describeAdditions, describeWaysToStart } from './configure/instructions.ts';
import { listVersionNeeds } from './configure/integrations.ts';
import { describeDeadLinks } from './configure/links.ts';
import { describeReceivers, listReceivers } from './configure/receivers.ts';
import { describeUpgrade } from './configure/upgrade-notes.ts';
import { describeOutcomes, type Outcomes } from './configure/written-files.ts';
import type { CliOptions } from './options.ts';
import { findOwnCertificate } from './own-certificate.ts';
import { findOwnPassword } from './own-login.ts';

interface Result {
  readonly folder: string;
  readonly outcomes: Outcomes;
  readonly instructions: readonly string[];
}

const inFolder = (file: string, config: Config, isShared = false) => ({
  folder: dirname(resolve(file)),
  outcomes: configureFolder(file, config, isShared),
});

const setups: Readonly<Record<string, (file: string, config: Config) => Result>> = {
  compose: (file, config) => ({ ...inFolder(file, config), instructions: describeWaysToStart(file) }),
  existing(file, config) {
    const written = inFolder(file, config, true);
    return { ...written, instructions: describeAdditions(file, config, written.outcomes) };
  },
  debian(_file, config) {
    const { folder, notes, outcomes } = configureDebian(config);
    return { folder, outcomes, instructions: [...notes, `Next: ${restartCommand}`] };
  },
};

/** Writes the files of Prometheus, Alertmanager and Grafana from the configuration. */
export async function configure({ config: file = '', for: setup = 'compose' }: CliOptions): Promise<number> {
  const write = Object.hasOwn(setups, setup) ? setups[setup] : undefined;
  if (!write) throw new Error(`--for ${setup}: not one of ${Object.keys(setups).join(', ')}`);
  const config = loadConfig(file, sources, insights);
  const ofUpgrade =
    setup === 'debian' ? [] : describeUpgrade(resolve(dirname(file), 'alerts'), config, setup === 'existing');
  const { folder, instructions, outcomes } = write(file, config);
  const receivers = listReceivers(config.notify);
  const lines = [
    ...(setup === 'existing' && config.notify.length === 0
      ? ['– no receiver in notify: your own routes get the alerts']
      : describeReceivers(receivers)),
    ...(setup === 'existing' ? listVersionNeeds(receivers) : []),
    ...describeDeadLinks(config, setup),
    ...describeMissingAccess(config),
    ...describeOutcomes(outcomes, folder),
    ...ofUpgrade,
    '',
    ...instructions,
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
  return [...outcomes.values()].includes('conflict') ? 1 : 0;
}

/** The written jobs only know the login that `init` creates. */
function describeMissingAccess({ web_config_file: file }: Config): readonly string[] {
  if (file === undefined) return [];
  const { pin, unknown } = findOwnCertificate(file);
  const isComplete = findOwnPassword(file) && !pin && !unknown;
  return isComplete ? [] : ['! web_config_file is set: add its TLS and password to the jobs in prometheus.yml'];
}
