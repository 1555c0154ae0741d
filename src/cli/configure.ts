import { loadConfig } from '../config/load.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { apply } from './configure/apply.ts';
import { restartCommand } from './configure/debian.ts';
import { installPackages } from './configure/install-packages.ts';
import { describeAdditions, describeWaysToStart } from './configure/instructions.ts';
import { hasConflict, setups, writeSetup } from './configure/setups.ts';
import { createMissingWebConfig } from './create-logins.ts';
import { systemHost } from './host.ts';
import type { CliOptions } from './options.ts';
import { print } from './print.ts';

/** Applies the configuration. With `--for`, it writes the files of that setup, and reloads nothing. */
export async function configure({ config: file = '', for: name }: CliOptions): Promise<number> {
  if (name === undefined) return (await apply(file, systemHost)) ? 0 : 1;
  const setup = setups.find((known) => known === name);
  if (!setup) throw new Error(`--for ${name}: not one of ${setups.join(', ')}`);
  const config = loadConfig(file, sources, insights);
  print(...createMissingWebConfig(config));
  if (setup === 'debian') await installPackages(systemHost);
  const { outcomes } = writeSetup(setup, file, config, systemHost.root);
  if (setup === 'debian') print('', `Next: ${restartCommand}`);
  else print('', ...(setup === 'existing' ? describeAdditions(file, config) : describeWaysToStart(file)));
  return hasConflict(outcomes) ? 1 : 0;
}
