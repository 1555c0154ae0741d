import { lxdExternalId } from '../lxd-names.ts';
import type { Southbound } from '../southbound.ts';
import { createRevisionCache } from './revision-cache.ts';

type Members = ReadonlyMap<string, string>;

const readCached = createRevisionCache<Members>();

const isFqdn = (name: string): boolean => name.includes('.');

/**
 * Extends the configured mapping from host names to members (see `memberOf`) with members that have fully qualified
 * names, such as `node1.example.net`. LXD stores the name of the member in each instance port.
 */
export const withFqdnMembers = (southbound: Southbound, configured: Members): Members =>
  readCached(
    southbound,
    [southbound.table('Port_Binding'), southbound.table('Chassis'), { revision: configured }],
    () => {
      const bindings = [...southbound.table('Port_Binding').rows.values()];
      const membersWithPorts = [
        ...new Set(bindings.flatMap(({ external_ids }) => lxdExternalId(external_ids, 'location') ?? [])),
      ];
      const hostnames = [...southbound.table('Chassis').rows.values()].map(({ hostname }) => hostname);
      // A member without instances has no port. Assume that its name is an FQDN if the names of all others are.
      const assumedNames = membersWithPorts.length > 0 && membersWithPorts.every(isFqdn) ? hostnames : [];
      const names = [...assumedNames, ...membersWithPorts].filter(isFqdn);
      const entries = names.flatMap((name) => [[name.replace(/\..*/, ''), name] as const, [name, name] as const]);
      return new Map([...entries, ...configured]);
    },
  );
