import { join } from 'node:path';
import { DAY_MS } from '../engine/units.ts';
import { disk } from './disk.ts';
import type { Rename } from './renames.ts';
import type { WeekFolders } from './week-folders.ts';

/** By `PROJECT/NAME`: the UUID, which a rename and a move keep, and a copy does not. Undefined while it is unknown. */
export type ListedInstances = ReadonlyMap<string, string | undefined>;

interface Entry {
  readonly name: string;
  readonly uuid?: string | undefined;
  /** When it was first listed. Absent once it has lasted for a day. The server's `created_at` restarts with each move. */
  readonly sinceMs?: number | undefined;
  /** A lasting instance is kept for a day after this, because a list can be incomplete. */
  readonly goneAtMs?: number | undefined;
}

type Entries = ReadonlyMap<string, Entry>;

const isDayAgo = (atMs: number, nowMs: number): boolean => Math.abs(nowMs - atMs) >= DAY_MS;

function findRenames(known: Entries, listed: ListedInstances, atMs: number): readonly Rename[] {
  const hasLeft = ({ name, uuid }: Entry) => !listed.has(name) || (listed.get(name) ?? uuid) !== uuid;
  const left = new Map([...known.values()].filter(hasLeft).map((entry) => [entry.uuid, entry]));
  const renames: Rename[] = [];
  for (const [name, uuid] of listed) {
    const old = uuid === undefined ? undefined : left.get(uuid);
    if (!old) continue;
    // A slow move lists both for a while. An imported backup also has the UUID of its original, and may outlive it.
    const entry = known.get(name);
    const isTwin = entry?.uuid === uuid && entry?.goneAtMs === undefined;
    if (isTwin && (old.goneAtMs !== undefined || (entry?.sinceMs ?? 0) <= (old.sinceMs ?? 0))) continue;
    renames.push({ atMs, from: old.name, to: name });
    left.delete(uuid);
  }
  return renames;
}

function nextEntries(known: Entries, listed: ListedInstances, renames: readonly Rename[], nowMs: number): Entries {
  const earlier = new Map(known);
  for (const { from } of renames) earlier.delete(from);
  for (const { from, to } of renames) earlier.set(to, known.get(from) as Entry);
  const entries = new Map<string, Entry>();
  for (const [name, listedUuid] of listed) {
    const entry = earlier.get(name);
    const uuid = listedUuid ?? entry?.uuid;
    const sinceMs = entry && (entry.uuid ?? uuid) === uuid ? entry.sinceMs : nowMs;
    entries.set(name, { name, uuid, sinceMs: sinceMs === undefined || isDayAgo(sinceMs, nowMs) ? undefined : sinceMs });
  }
  for (const [name, { goneAtMs = nowMs, sinceMs, uuid }] of earlier)
    if (!listed.has(name) && sinceMs === undefined && !isDayAgo(goneAtMs, nowMs))
      entries.set(name, { name, uuid, goneAtMs });
  return entries;
}

/** The instances of the last list. It tells which ones are young, and which were renamed, also across a restart. */
export class InstanceRegister {
  readonly #folders: WeekFolders;
  readonly #file: string;
  #entries: Entries | undefined;
  /** Undefined until the file has been read. */
  #savedJson: string | undefined;
  /** The first list, while it could not be compared with the file. */
  #first: { readonly listed: ListedInstances; readonly atMs: number } | undefined;

  constructor(folders: WeekFolders) {
    this.#folders = folders;
    this.#file = join(folders.root, 'instances.v1.jsonl');
  }

  /** Also true for an unknown name. */
  isYoung(name: string): boolean {
    const entry = this.#entries?.get(name);
    return !entry || entry.sinceMs !== undefined;
  }

  /** Reads the file, once. @returns the renames that `update` has missed without it */
  load(): readonly Rename[] {
    if (this.#savedJson !== undefined) return [];
    const stored = this.#folders.attemptRead(this.#file, () => this.#folders.read<Entry>(this.#file));
    if (!stored) return [];
    this.#savedJson = JSON.stringify(stored);
    const entries = new Map(stored.map((entry) => [entry.name, entry]));
    if (entries.size > 0) this.#entries ??= entries;
    return this.#first ? findRenames(entries, this.#first.listed, this.#first.atMs) : [];
  }

  /** @param startedAtMs no row of this process begins earlier */
  update(listed: ListedInstances, nowMs: number, startedAtMs: number): readonly Rename[] {
    if (this.#savedJson === undefined) this.#first ??= { listed, atMs: startedAtMs };
    // The instances of the very first list count as lasting.
    const known = this.#entries ?? new Map([...listed].map(([name, uuid]) => [name, { name, uuid }]));
    const renames = findRenames(known, listed, nowMs);
    this.#entries = nextEntries(known, listed, renames, nowMs);
    return renames;
  }

  /** @throws an error of `Disk` */
  save(): void {
    if (!this.#entries || this.#savedJson === undefined) return;
    const entries = [...this.#entries.values()];
    const json = JSON.stringify(entries);
    if (json !== this.#savedJson || !disk.call('exists', this.#file)) this.#folders.replace(this.#file, entries);
    this.#savedJson = json;
  }
}
