import { waitAtMost } from './clock.ts';
import { SourceError } from './errors.ts';
import { createMemory, type Memory } from './memory.ts';
import { findLoginError } from './snapshot.ts';
import type { AnySource, Derived, DiscoveredAddress, Io, OpenSource, TargetDescription, TargetSpec } from './source.ts';
import { Target, type TargetInput } from './target.ts';

export interface DescribedTarget extends TargetDescription {
  readonly source: string;
  readonly target: string;
}

const MATCHED_HOST = 'matched_host';

/** An opened source with a Target for each of its current specs. */
export class SourceRuntime {
  readonly source: AnySource;
  readonly fingerprint: string | undefined;
  /** Hosts that were matched to members. They stay matched while their member does not answer. */
  readonly matchedMembers: Map<string, string>;
  readonly #memory: Memory;
  readonly #configuredMembers: ReadonlyMap<string, string>;
  readonly #settings: TargetInput['settings'];
  readonly #io: Io;
  readonly #openSource: OpenSource<unknown>;
  #targets = new Map<TargetSpec<unknown>, Target>();
  readonly #probeTargets = new WeakMap<TargetSpec<unknown>, Target>();

  constructor(source: AnySource, settings: TargetInput['settings'], io: Io, fingerprint?: string) {
    this.source = source;
    this.fingerprint = fingerprint;
    this.#settings = settings;
    this.#configuredMembers = settings.members;
    this.#io = { ...io, log: io.log.child({ source: source.name }) };
    this.#memory = io.memoryOf?.(source.name, '') ?? createMemory();
    this.matchedMembers = new Map(this.#memory.get(MATCHED_HOST));
    this.#useMatches();
    this.#openSource = source.open(settings, this.#io);
  }

  targets(): readonly Target[] {
    const specs = this.#openSource.targets();
    if (specs.length !== this.#targets.size || !specs.every((spec) => this.#targets.has(spec)))
      this.#targets = new Map(specs.map((spec) => [spec, this.#targets.get(spec) ?? this.#createTarget(spec)]));
    return [...this.#targets.values()];
  }

  /** @returns whether the targets have to be read again */
  learn({ members, targets }: Derived = {}): boolean {
    const hasNewTargets = targets !== undefined && this.#openSource.setTargets?.(targets) === true;
    return this.#addMatches(members) || hasNewTargets;
  }

  #addMatches(matches: ReadonlyMap<string, string> = new Map()): boolean {
    const changes = [...matches].filter(([host, member]) => this.matchedMembers.get(host) !== member);
    if (changes.length === 0) return false;
    for (const [host, member] of changes) this.matchedMembers.set(host, member);
    this.#memory.set(MATCHED_HOST, this.matchedMembers);
    this.#useMatches();
    for (const target of this.targets()) target.expire();
    return true;
  }

  #useMatches(): void {
    Object.assign(this.#settings, { members: new Map([...this.matchedMembers, ...this.#configuredMembers]) });
  }

  probe(address: string, module: string): Target {
    if (!this.#openSource.probe)
      throw new SourceError('not_found', `source ${this.source.name} does not support probes`);
    const spec = this.#openSource.probe(address, module);
    const target = this.#probeTargets.get(spec) ?? this.#createTarget(spec);
    this.#probeTargets.set(spec, target);
    return target;
  }

  discover(): readonly DiscoveredAddress[] {
    if (!this.#openSource.discover)
      throw new SourceError('not_found', `source ${this.source.name} does not support service discovery`);
    return this.#openSource.discover();
  }

  async describe(): Promise<readonly DescribedTarget[]> {
    this.targets();
    const descriptions = [...this.#targets].map(async ([{ client, name, scope }, target]) => {
      const signal = AbortSignal.timeout(this.#settings.timeout);
      const request = target.view().up ? this.source.describe?.({ client, scope, signal }) : undefined;
      const description = await request?.catch(() => undefined);
      return description ? [{ ...description, source: this.source.name, target: name }] : [];
    });
    return (await Promise.all(descriptions)).flat();
  }

  /** Waits for the reads outside of the cycle, at most for the timeout, and collects their results. */
  async finishReads(): Promise<void> {
    const reads = this.#openSource.finishReads?.();
    if (reads && (await waitAtMost(reads, this.#settings.timeout)) !== false)
      await Promise.all(this.targets().map((target) => target.readAfresh()));
  }

  async expireCaches(): Promise<void> {
    await this.#openSource.expireCaches?.();
  }

  /** The operator may have repaired an account on the other side, which changes nothing in the configuration. */
  retryLogins(): void {
    this.#openSource.retryLogins?.();
    for (const target of this.#targets.values()) if (findLoginError(target.view().lastCycle)) target.expire();
  }

  close(): Promise<void> {
    return this.#openSource.close();
  }

  #createTarget(spec: TargetSpec<unknown>): Target {
    return new Target({ ...this.#io, source: this.source, spec, settings: this.#settings });
  }
}
