import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { findDisabled, listDisabledFeatures } from './alerts/switched-off.ts';
import { checkAsService } from './check-as-service.ts';
import { listVersionNeeds } from './configure/integrations.ts';
import { listReceivers } from './configure/receivers.ts';
import { describeMissingAddress } from './listen-address.ts';
import type { CliOptions } from './options.ts';

/** Validates a configuration, and the files and environment variables that it refers to. Uses no network. */
export async function check({ config: file = '', strict = false }: CliOptions): Promise<number> {
  const { config, problems, warnings: configWarnings } = checkAsService(file);
  const warnings = [...configWarnings];
  const missingAddress = describeMissingAddress(config.listen);
  if (missingAddress) warnings.push(`${file}: ${missingAddress}`);
  for (const line of problems) process.stderr.write(`${line}\n`);
  for (const line of warnings) process.stderr.write(`${line} (warning)\n`);
  if (problems.length > 0 || (strict && warnings.length > 0)) return 1;
  // The alerts come with the code of all checks, which is slow to load.
  const hasDisabled = findDisabled(config, sources, insights).length > 0;
  const alerts = hasDisabled ? (await import('./alerts/shipped-alerts.ts')).readShippedAlerts() : [];
  const notes = listDisabledFeatures(config, sources, insights, alerts).map(
    ({ alerts, name, source }) => `${source}: ${name} is off; it disables ${alerts.join(', ')}`,
  );
  process.stdout.write([...listVersionNeeds(listReceivers(config.notify)), ...notes, `${file}: OK\n`].join('\n'));
  return 0;
}
