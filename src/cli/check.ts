import { checkConfig } from '../config/load.ts';
import { checkWebConfig } from '../http/web-config.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { readShippedAlerts } from './alerts/shipped-alerts.ts';
import { listDisabledFeatures } from './alerts/switched-off.ts';
import { listVersionNeeds } from './configure/integrations.ts';
import { listReceivers } from './configure/receivers.ts';
import { findMissingAddress } from './listen-address.ts';
import { describeOpenPort } from './open-port.ts';
import type { CliOptions } from './options.ts';

/** Validates a configuration, and the files and environment variables that it refers to. Uses no network. */
export async function check({ config: file = '', strict = false }: CliOptions): Promise<number> {
  const { config, problems, warnings: configWarnings } = checkConfigFiles(file);
  const warnings = [...configWarnings];
  const missingAddress = findMissingAddress(config.listen);
  if (missingAddress)
    warnings.push(`${file}: listen: this machine does not have the address ${missingAddress}, so serve will not start`);
  for (const line of problems) process.stderr.write(`${line}\n`);
  for (const line of warnings) process.stderr.write(`${line} (warning)\n`);
  if (problems.length > 0 || (strict && warnings.length > 0)) return 1;
  const notes = listDisabledFeatures(config, sources, insights, readShippedAlerts).map(
    ({ alerts, name, source }) => `${source}: ${name} is off; it disables ${alerts.join(', ')}`,
  );
  process.stdout.write(
    [...describeOpenPort(config), ...listVersionNeeds(listReceivers(config.notify)), ...notes, `${file}: OK\n`].join(
      '\n',
    ),
  );
  return 0;
}

/** Checks the configuration and its `web_config_file`. */
export function checkConfigFiles(file: string) {
  const checkedConfig = checkConfig(file, sources, insights);
  const { config, problems, warnings } = checkedConfig;
  // checkConfig has already reported a web_config_file that cannot be read.
  if (!config.web_config_file || problems.some((line) => line.includes(': web_config_file: '))) return checkedConfig;
  const web = checkWebConfig(config.web_config_file);
  return { config, problems: [...problems, ...web.problems], warnings: [...warnings, ...web.warnings] };
}
