import type { FindingId } from '../checks/framework/finding.ts';
import type { ExpectationsConfig } from '../config/expectations.ts';
import type { ThingMemory } from './expectations/memory.ts';

/** After a migration, these are two names for the same cluster. Only one of them can be configured. */
const servers = ['lxd', 'incus'];

/** The source that reads the cluster now, and the other one, under which things may be stored. */
export interface Migration {
  readonly from: string;
  readonly to: string;
}

/** @param sources the configured ones, by name */
export function migrationTo(sources: Readonly<Record<string, unknown>>): Migration | undefined {
  const to = servers.find((server) => sources[server] !== undefined);
  const from = servers.find((server) => sources[server] === undefined);
  return from && to ? { from, to } : undefined;
}

/** Moves what was learned under the other source, so that it is still expected, and that source is not missing. */
export function migrateThings(memory: ThingMemory, migration: Migration | undefined): void {
  if (!migration) return;
  const source = { source: 'rackwatch', target: '', kind: 'source', name: migration.from };
  if (!memory.has(source)) return;
  const old = [...memory.all()].filter((thing) => thing.source === migration.from);
  for (const thing of [...old, source]) memory.remove(thing);
  for (const thing of old) {
    const moved = { ...thing, source: migration.to };
    if (!memory.has(moved)) memory.put(moved);
  }
}

/** The ids of targets, collectors and missing things start with their source. */
export function migrateId<T extends FindingId>(id: T, migration: Migration | undefined): T {
  const [, kind, source, rest] = /^(target|collector|missing)\.(\w+)\.(.*)$/.exec(id.thing) ?? [];
  return migration && source === migration.from ? { ...id, thing: `${kind}.${migration.to}.${rest}` } : id;
}

/** Entries of `expected` and `accepted` that name the other source still apply. */
export function migrateEntries(config: ExpectationsConfig, migration: Migration | undefined): ExpectationsConfig {
  if (!migration) return config;
  const migrate = <T extends { readonly source?: string | undefined }>(entry: T): T =>
    entry.source === migration.from ? { ...entry, source: migration.to } : entry;
  return { ...config, expected: config.expected.map(migrate), accepted: config.accepted.map(migrate) };
}
