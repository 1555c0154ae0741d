import type { Logger } from 'pino';
import type { z } from 'zod';
import type { Clock } from './clock.ts';
import type { SourceProfile } from './cluster-part.ts';
import type { CpuWatch } from './cpu-shortage.ts';
import type { ErrorCode } from './errors.ts';
import type { EntryKeys } from './kept-facts.ts';
import type { Memory } from './memory.ts';
import type { Emit, Metric } from './metric.ts';
import type { OpenFamily } from './text/family-text.ts';

/** Dependencies that a source receives in addition to its configuration. */
export interface Io {
  readonly log: Logger;
  readonly clock: Clock;
  /** Without it, each timeout counts against its target. */
  readonly watchCpu?: CpuWatch | undefined;
  /** The stored memory of a target, or with an empty name, that of its source. */
  readonly memoryOf?: ((source: string, target: string) => Memory) | undefined;
}

export interface CollectInput<Client, Config = unknown> {
  readonly client: Client;
  readonly config: Config;
  /** Aborts at the timeout of the cycle. */
  readonly signal: AbortSignal;
  readonly emit: Emit;
  /** Like `reportUnread`, and the collector counts as failed. */
  readonly reportItemError: (item: string, error: unknown, shortLists?: readonly string[]) => void;
  /**
   * Reports that one item was not read. The rest is used, and what is missing keeps its last value until `stale_after`.
   * @param shortLists the names of the facts that may lack entries for this reason. Default: all of this collector.
   */
  readonly reportUnread: (item: string, shortLists?: readonly string[]) => void;
  /** Opens a metric family, to pass through a target's own Prometheus metrics. See `regroupText`. */
  readonly family: OpenFamily;
  /** That of the target. */
  readonly memory: Memory;
  /** Whether rackwatch has lacked CPU time in this cycle. A timeout then says nothing about an item. */
  readonly wasShortOfCpu?: (() => boolean) | undefined;
  readonly log: Logger;
  readonly clock: Clock;
}

/** Reads one kind of data from a client, emits samples and returns some fields of the facts. */
export interface Collector<Client, Facts extends object, Config = unknown> {
  /** A plural noun; the key under `collectors:` in the configuration. */
  readonly name: string;
  /** One sentence for the generated documentation. */
  readonly help: string;
  /** The kind of target on which the collector runs, such as `cluster`. Only set if the source has several kinds. */
  readonly scope?: string;
  readonly metrics: readonly Metric<string>[];
  /** With these keys, a list keeps the last entries of unread items, and the last values of fields that are `undefined`. */
  readonly entryKeys?: EntryKeys<Facts>;
  /** False if the collector succeeds even when the target is down, for example to report the outage. Default: true. */
  readonly provesReachable?: boolean;
  /** If true, the collector only runs if the configuration enables it. Nothing in rackwatch may depend on it. */
  readonly isOptIn?: boolean;
  /** Returns false if there is nothing to read. The collector is then skipped, and cannot mark a dead target as up. */
  isNeeded?(config: Config): boolean;
  collect(input: CollectInput<Client, Config>): Promise<Partial<Facts> | undefined>;
}

/** A target as the source declares it. */
export interface TargetSpec<Client> {
  /** Unique within the source; the value of the label `target`. */
  readonly name: string;
  readonly client: Client;
  /** Only collectors of this scope run. */
  readonly scope?: string;
  /** If true, scrapes only wait for the target if it has no recent cycle. Otherwise they return its last snapshot. */
  readonly background?: boolean;
  /** Whether a group of systems has none at present. It then has no `rackwatch_target_up`, because nothing was asked. */
  isEmpty?(): boolean;
  /** Sentences for the Monitoring page about how the target is read. They describe no fault. */
  notes?(): readonly string[];
  /** Limits concurrent cycles. Resolves to a function that must be called at the end of the cycle. Never rejects. */
  acquireSlot?(): Promise<() => void>;
}

export interface OpenSource<Client> {
  /** The list can change when a cycle discovers targets. Return the same spec object for an unchanged target. */
  targets(): readonly TargetSpec<Client>[];
  /**
   * Returns the target for `/probe`. Repeated calls return the same spec, unless it was unused for some time.
   * @throws SourceError `forbidden` for an address that is not allowed, `not_found` for an unknown module
   */
  probe?(address: string, module: string): TargetSpec<Client>;
  /** @throws SourceError `unavailable` before the first discovery: Prometheus then keeps its old list */
  discover?(): readonly DiscoveredAddress[];
  /**
   * Called before a fresh read. Resolves when caches, of the source and of the monitored system, no longer hold data
   * from before the call. @throws SourceError if the system keeps serving old data
   */
  expireCaches?(): Promise<void>;
  /** Takes the `targets` of `Derived` after each read. True if the source has to be read again at once. */
  setTargets?(targets: readonly unknown[]): boolean;
  /** For commands that read once: waits for reads outside of the cycle. True if another cycle would return more. */
  finishReads?(): Promise<boolean>;
  /** Called if a reload keeps the source open. Ends its pauses after rejected logins. */
  retryLogins?(): void;
  /** Closes all connections and timers. */
  close(): Promise<void>;
}

/** Description of a target for `doctor`. Fields that its protocol does not provide are absent. */
export interface TargetDescription {
  readonly version?: string | undefined;
  /** How far the target's clock is ahead of the local one. Most protocols have a resolution of one second. */
  readonly clockOffsetSeconds?: number | undefined;
  /** Configured addresses that do not answer, although another address of the target does. */
  readonly unreached?: readonly UnreachedAddress[];
  /** Recommended corrections, one sentence each. */
  readonly advice?: readonly string[];
}

export interface UnreachedAddress {
  readonly address: string;
  readonly code: ErrorCode;
  /** Explanation that is more specific than the code, if known. */
  readonly cause?: string;
}

export interface DescribeInput<Client> {
  readonly client: Client;
  /** Scope of the target, if several kinds of targets share a client. */
  readonly scope: string | undefined;
  readonly signal: AbortSignal;
}

/** An entry for the HTTP service discovery of Prometheus. */
export interface DiscoveredAddress {
  /** A host, or a host and its port; IPv6 in brackets. */
  readonly address: string;
  /** Module for `/probe`, if the source supports it. */
  readonly module?: string;
  readonly member: string;
  /** Present if the address belongs to an instance. */
  readonly instance?: { readonly project: string; readonly name: string };
}

/** Settings of every source. Durations are in milliseconds. */
export interface TargetSettings {
  readonly min_age: number;
  readonly timeout: number;
  readonly stale_after: number;
  readonly collectors: Readonly<Record<string, boolean | undefined>>;
  /** Maps host names as this source reports them to members. A new map replaces it when further hosts are matched. */
  readonly members: ReadonlyMap<string, string>;
}

/** For each source, the members of its hosts. */
export type MemberNames = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** What a source learns from the facts of the others. An absent field changes nothing. */
export interface Derived {
  /** The members of its hosts. */
  readonly members?: ReadonlyMap<string, string>;
  /** What it has to read, in a type of its `facts.ts`. */
  readonly targets?: readonly unknown[] | undefined;
}

/** The common settings and the source's own configuration keys. */
export type SourceSettings = Omit<TargetSettings, 'members'> & Record<string, unknown>;

/** Defaults of a source that differ from the common ones: `{ min_age: '60s' }`. */
export type SettingDefaults = Partial<Record<Exclude<keyof TargetSettings, 'collectors' | 'members'>, string>>;

/** The configuration key under `members.<member>` that sets the name under which this source reports the member. */
export interface MemberKey {
  readonly key: string;
  readonly help: string;
}

export interface Source<Schema extends z.ZodObject, Client, Facts extends object> {
  /** One word, used for the folder, the configuration key and the `source` label. */
  readonly name: string;
  /** Name of a source that cannot be configured together with this one, such as `incus` for `lxd`. */
  readonly conflictsWith?: string;
  readonly profile: SourceProfile;
  /** A `z.strictObject` with the keys of the source. The common settings are added to it. */
  readonly configSchema: Schema;
  readonly defaults?: SettingDefaults;
  /** Present if the source has its own names for hosts. */
  readonly memberKey?: MemberKey;
  /** Must be fast and do no network I/O. @throws if a file cannot be read */
  open(config: z.output<Schema> & TargetSettings, io: Io): OpenSource<Client>;
  /** Called by `doctor`, never by a scrape, so it may send requests. Rejects if the target does not answer. */
  describe?(input: DescribeInput<Client>): Promise<TargetDescription>;
  readonly collectors: readonly Collector<Client, Facts, z.output<Schema> & TargetSettings>[];
}

/** A source without its type parameters, for lists. `defineSource` checks the types. */
export type AnySource = Source<z.ZodObject, unknown, object>;

export const defineSource = <S extends z.ZodObject, C, F extends object>(source: Source<S, C, F>): Source<S, C, F> =>
  source;
