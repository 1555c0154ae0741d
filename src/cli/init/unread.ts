import type { Config } from '../../config/schema.ts';
import type { Lookups } from './lookups.ts';
import { Progress } from './progress.ts';
import type { Unread } from './try-source.ts';

/** The sources that have a row in the summary. */
const summarized = ['lxd', 'incus', 'node', 'ceph', 'ovn', 'frr', 'bmc'];

/** Reads the sources with the saved configuration. @returns what did not answer, by source */
export async function listUnread(config: Config, lookups: Lookups): Promise<ReadonlyMap<string, readonly Unread[]>> {
  const reads = summarized
    .filter((name) => config.sources[name])
    .map(async (name) => [name, (await lookups.readSources({ [name]: config.sources[name] ?? {} })).unread] as const);
  return new Map(await new Progress().watch('the configured sources', Promise.all(reads)));
}
