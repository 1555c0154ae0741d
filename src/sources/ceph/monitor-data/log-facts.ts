import type { CephSettings } from '../config.ts';
import { memberOf } from '../config.ts';
import type { CephFacts } from '../facts.ts';
import type { MonitorData } from './reader.ts';

const MAX_LINES = 500;

/** What the cluster log and the crashes tell, with the members of daemons and clients. */
export function readLogFacts({ answers }: MonitorData, config: CephSettings): Partial<CephFacts> {
  const { crashes = [], log, mgrMetadata, osdMap } = answers;
  const all = [...crashes, ...(log?.lines ?? [])];
  const newest = [...Map.groupBy(all, ({ level }) => level).values()].flatMap((lines) => lines.slice(-MAX_LINES));
  // A manager mounts CephFS for its modules, and leaves these sessions behind when it restarts.
  const evictions = log?.evictions.filter(({ user = '' }) => !mgrMetadata?.has(user));
  return {
    log: newest.map((line) => ({ ...line, member: memberOf(config, line.host) || undefined })),
    ...(osdMap && { blocklist: osdMap.blocklist }),
    ...(evictions && { evictions: evictions.map((one) => ({ ...one, member: memberOf(config, one.host) })) }),
  };
}
