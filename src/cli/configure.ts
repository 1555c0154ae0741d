import { loadConfig } from '../config/load.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { type Applied, apply, prepareWebConfig } from './configure/apply.ts';
import { checkOwnRules } from './configure/check-own-rules.ts';
import { listMissingPackages, restartCommand } from './configure/debian.ts';
import { installPackages } from './configure/install-packages.ts';
import { describeAdditions, describeWaysToStart } from './configure/instructions.ts';
import { hasConflict, setups, writeSetup } from './configure/setups.ts';
import { type Host, systemHost } from './host.ts';
import type { CliOptions } from './options.ts';
import { print, withTextOn } from './print.ts';

/** Applies the configuration. With `--for`, it writes the files of that setup, and reloads nothing. */
export async function configure(options: CliOptions): Promise<number> {
  const { config: file = '', for: name, json, 'dry-run': isDryRun = false } = options;
  const run = async () => {
    if (isDryRun) print('This is a dry run, so nothing is written or reloaded.');
    return name === undefined ? apply(file, systemHost, isDryRun) : writeFor(name, file, systemHost, isDryRun);
  };
  const { files, isApplied, services } = await withTextOn(json ? process.stderr : process.stdout, run);
  if (json) print(JSON.stringify({ changed: files.length + services.length > 0, files, services }, null, 2));
  return isApplied ? 0 : 1;
}

async function writeFor(name: string, file: string, host: Host, isDryRun: boolean): Promise<Applied> {
  const setup = setups.find((known) => known === name);
  if (!setup) throw new Error(`--for ${name}: not one of ${setups.join(', ')}`);
  const config = loadConfig(file, sources, insights);
  await checkOwnRules(file, host);
  const created = prepareWebConfig(config, isDryRun);
  const missing = setup === 'debian' ? listMissingPackages(host.root) : [];
  if (isDryRun && missing.length > 0) print(`Would install ${missing.join(' and ')}.`);
  if (isDryRun && created.length + missing.length > 0) return { isApplied: true, files: created, services: missing };
  if (setup === 'debian') await installPackages(host);
  const written = writeSetup(setup, file, config, { root: host.root, isDryRun });
  const files = [...created, ...written.changedFiles];
  if (setup !== 'debian')
    print('', ...(setup === 'existing' ? describeAdditions(file, config) : describeWaysToStart(file)));
  else if (!isDryRun) print('', `Next: ${restartCommand}`);
  return { isApplied: !hasConflict(written.outcomes), files, services: missing };
}
