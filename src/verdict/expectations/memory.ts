import type { HasSeen } from '../../engine/insight.ts';
import type { Inventory, KnownThing, ListedName, ListedThing, Remembered } from '../../model/inventories/things.ts';

/** Selects things for `rackwatch accept` or a configuration entry. An omitted key matches any value. */
export interface Pattern {
  readonly source?: string | undefined;
  readonly target?: string | undefined;
  readonly kind?: string | undefined;
  readonly name?: string | undefined;
}

export const matches = (pattern: Pattern, thing: GroupId & ListedName): boolean =>
  (['source', 'target', 'kind', 'name'] as const).every(
    (key) => pattern[key] === undefined || pattern[key] === thing[key],
  );

/** Limits memory usage: further things are not learned. Real clusters have far fewer things. */
const MAX_THINGS = 50_000;

/** Things of one kind and target, by name. */
type Group = Map<string, KnownThing>;

type GroupId = Pick<KnownThing, 'source' | 'target' | 'kind'>;

/** All known things, present or missing. Stores no last-seen times, so a stable cluster causes no changes to save. */
export class ThingMemory {
  readonly #groups = new Map<string, Group>();
  #size = 0;
  changeCount = 0;

  copy(): ThingMemory {
    const copy = new ThingMemory();
    for (const [key, group] of this.#groups) copy.#groups.set(key, new Map(group));
    copy.#size = this.#size;
    return copy;
  }

  *all(): Generator<KnownThing> {
    for (const group of this.#groups.values()) yield* group.values();
  }

  /** All things, grouped by kind and target. */
  groups(): readonly (readonly KnownThing[])[] {
    return [...this.#groups.values()].map((group) => [...group.values()]);
  }

  allMissing(): readonly KnownThing[] {
    const things: KnownThing[] = [];
    for (const group of this.#groups.values())
      for (const thing of group.values()) if (thing.missingSinceMs !== undefined) things.push(thing);
    return things;
  }

  /** Missing things that are not part of another missing thing. */
  missing(): readonly KnownThing[] {
    return this.allMissing().filter((thing) => this.#missingParents(thing).length === 0 && !this.#isRemovedZone(thing));
  }

  /** Zones that are missing on all servers. */
  removedZones(): readonly KnownThing[] {
    return this.allMissing().filter((thing) => this.#isRemovedZone(thing));
  }

  /** Adds or replaces a thing. */
  put(thing: KnownThing): void {
    const group = this.#getOrCreateGroup(thing);
    if (!group.has(thing.name)) {
      if (this.#size >= MAX_THINGS) return;
      this.#size++;
    }
    group.set(thing.name, thing);
    this.changeCount++;
  }

  remove(thing: GroupId & ListedName): void {
    this.#delete(thing);
    this.changeCount++;
  }

  readonly has: HasSeen = (thing) => this.#find(thing) !== undefined;

  readonly remembered: Remembered = (kind) =>
    [...this.#groups.values()]
      .filter((group) => group.values().next().value?.kind === kind)
      .flatMap((group) => [...group.values()])
      .filter(({ missingSinceMs }) => missingSinceMs === undefined)
      .map(({ name }) => name);

  thingsOf(id: GroupId): Iterable<KnownThing> {
    return this.#groups.get(groupKey(id))?.values() ?? [];
  }

  /** Like `learn`, but forgets the other things of the kind, and stores no times. */
  replace(id: GroupId, things: readonly ListedThing[]): void {
    const names = new Set(things.map(({ name }) => name));
    const gone = [...this.thingsOf(id)].filter(({ name }) => !names.has(name));
    for (const thing of gone) this.#delete(thing);
    this.changeCount += gone.length;
    this.learn(id, things, 0);
  }

  /** Learns the things of one kind and target. Known things that are in neither `things` nor `unread` are missing. */
  learn(id: GroupId, things: readonly ListedThing[], nowMs: number, unread: Inventory['unread'] = []): void {
    const { kind, source, target } = id;
    const group = this.#getOrCreateGroup(id);
    const present = new Map(things.map((thing) => [thing.name, thing]));
    for (const current of present.values()) {
      const { formerly, name } = current;
      const known = group.get(name) ?? (formerly === undefined ? undefined : group.get(formerly));
      if (known && isUpToDate(known, current)) continue;
      const { formerly: _, replaces, slot, ...thing } = current;
      if (known && known.name !== name) this.#delete(known);
      if (!known) this.#forgetPredecessor(group, current, present);
      this.put({ ...thing, kind, source, target, sinceMs: known?.sinceMs ?? nowMs });
    }
    this.#updateMissing(group, present, unread, nowMs);
  }

  /** Marks things not in `present` as missing. Those in `unread` are not missing, even if they were missing before. */
  #updateMissing(
    group: Group,
    present: ReadonlyMap<string, ListedThing>,
    unread: NonNullable<Inventory['unread']>,
    nowMs: number,
  ): void {
    const unreadNames = new Set(
      unread === 'others' ? group.keys() : typeof unread === 'function' ? [...group.keys()].filter(unread) : unread,
    );
    for (const known of group.values()) {
      const isMissing = !unreadNames.has(known.name);
      if (present.has(known.name) || isMissing === (known.missingSinceMs !== undefined)) continue;
      this.put({ ...known, missingSinceMs: isMissing ? nowMs : undefined });
    }
  }

  #delete(thing: GroupId & ListedName): void {
    if (this.#groups.get(groupKey(thing))?.delete(thing.name)) this.#size--;
  }

  /** Forgets the predecessor of a new thing in the same slot, such as a drive of another model. */
  #forgetPredecessor(group: Group, { replaces, slot }: ListedThing, present: ReadonlyMap<string, ListedThing>): void {
    const replaced = replaces && [...group.values()].find((old) => !present.has(old.name) && replaces(old));
    if (replaced) this.#delete(replaced);
    if (slot === undefined) return;
    const isInSlot = (name: string) => name.endsWith(` (${slot})`);
    // Several IPMI sensors can have the same slot without replacing each other.
    if ([...present.keys()].filter(isInSlot).length > 1) return;
    for (const thing of [...group.values()].filter(({ name }) => isInSlot(name) && !present.has(name))) {
      this.#delete(thing);
      this.changeCount++;
    }
  }

  /** Forgets the things, and the children that go with them. They are learned again if they return. */
  forget(things: readonly KnownThing[]): void {
    const forgotten = new Set(things);
    if (forgotten.size === 0) return;
    let previousSize: number;
    do {
      previousSize = forgotten.size;
      for (const thing of this.all())
        if (this.#missingParents(thing).some((parent) => forgotten.has(parent) && goesWith(parent, thing)))
          forgotten.add(thing);
    } while (forgotten.size > previousSize);
    for (const thing of forgotten) this.#delete(thing);
    for (const [key, group] of this.#groups) if (group.size === 0) this.#groups.delete(key);
    this.changeCount += forgotten.size;
  }

  /** A zone that is missing on all servers was removed on purpose. */
  #isRemovedZone({ kind, name, source }: KnownThing): boolean {
    if (kind !== 'zone') return false;
    const copies = [...this.#groups.values()].flatMap((group) => group.get(name) ?? []);
    return !copies.some((copy) => copy.kind === kind && copy.source === source && copy.missingSinceMs === undefined);
  }

  /** The thing's source, target and direct parent, if they are missing. */
  #missingParents({ of: parent, source, target }: KnownThing): readonly KnownThing[] {
    return [
      this.#find({ source: 'rackwatch', target: '', kind: 'source', name: source }),
      target === '' ? undefined : this.#find({ source, target: '', kind: 'target', name: target }),
      parent && this.#find({ source, target, ...parent }),
    ].filter((thing) => thing?.missingSinceMs !== undefined) as readonly KnownThing[];
  }

  #find(thing: GroupId & ListedName): KnownThing | undefined {
    return this.#groups.get(groupKey(thing))?.get(thing.name);
  }

  #getOrCreateGroup(id: GroupId): Group {
    const key = groupKey(id);
    const group = this.#groups.getOrInsertComputed(key, () => new Map());
    return group;
  }
}

/** A parent that is known stays known, even if the source no longer names it. */
const isUpToDate = (known: KnownThing, { member, name, of: parent }: ListedThing): boolean =>
  known.name === name &&
  known.missingSinceMs === undefined &&
  known.member === member &&
  (!parent || parent.name === known.of?.name);

/** A parent can go missing a few cycles after its children. A child that went missing much earlier is unrelated. */
const MAX_DETECTION_DELAY_MS = 5 * 60_000;

/** Children have no `missingSinceMs` while their parent does not answer. */
const wentMissingTogether = (
  { missingSinceMs: parentMs = 0 }: KnownThing,
  { missingSinceMs: childMs = parentMs }: KnownThing,
): boolean => childMs >= parentMs - MAX_DETECTION_DELAY_MS;

/** Nothing could show the return of a thing whose source or target is gone. */
const goesWith = (parent: KnownThing, child: KnownThing): boolean =>
  parent.target === '' || wentMissingTogether(parent, child);

/** Only the target is foreign text, so it comes last. */
const groupKey = ({ kind, source, target }: GroupId): string => `${source}\n${kind}\n${target}`;
