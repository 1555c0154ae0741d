import { lxdValue } from '../lxd-names.ts';
import type { Southbound } from '../southbound.ts';
import { createRevisionCache } from './revision-cache.ts';

type Members = ReadonlyMap<string, string>;

const readCached = createRevisionCache<Members>();

const isFullName = (name: string): boolean => name.includes('.');

/**
 * Adds members with fully qualified names, such as `node1.example.net`, to the configured mapping for `memberOf`. LXD
 * stores the name of the member in each instance port.
 */
export const addFullNames = (southbound: Southbound, configured: Members): Members =>
  readCached(southbound, [southbound.table('Port_Binding'), southbound.table('Chassis')], () => {
    const bindings = [...southbound.table('Port_Binding').rows.values()];
    const locations = [...new Set(bindings.flatMap(({ external_ids }) => lxdValue(external_ids, 'location') ?? []))];
    const hostnames = [...southbound.table('Chassis').rows.values()].map(({ hostname }) => hostname);
    // A member without instances has no port. If all other members have full names, assume that its name is full too.
    const others = locations.length > 0 && locations.every(isFullName) ? hostnames : [];
    const names = [...others, ...locations].filter(isFullName);
    const entries = names.flatMap((name) => [[name.replace(/\..*/, ''), name] as const, [name, name] as const]);
    return new Map([...entries, ...configured]);
  });
