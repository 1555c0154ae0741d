import { sumOf } from '../../../engine/lists.ts';
import type { Instance } from '../../../protocols/lxd/api.ts';
import { listNicNames } from './counted-devices.ts';
import { COUNTED, type DeviceKind, type Rank } from './device-ranks.ts';

/** Lines of `/1.0/metrics` that are kept or dropped together. */
export class LineSet {
  lines = 0;
  devices = 0;
  isKept = true;
}

/** Counts the devices of one kind in one instance, by rank. */
class DeviceTally {
  readonly byRank = [new LineSet(), new LineSet(), new LineSet()] as const;
  readonly #seen = new Map<string, LineSet>();
  readonly #limit: number;
  readonly #rankOf: (labels: string) => Rank;

  constructor(kind: DeviceKind, instance: Instance | undefined) {
    this.#limit = kind.limit;
    this.#rankOf = kind.createRanking(instance);
  }

  setOf(labels: string): LineSet {
    const known = this.#seen.get(labels);
    if (known) return known;
    const set = this.byRank[this.#rankOf(labels)];
    if (++set.devices <= this.#limit) this.#seen.set(labels, set);
    return set;
  }

  /**
   * Drops whole ranks. The server lists devices in a random order, so the first ones would be others in each scrape, and
   * Prometheus would end up with all of them.
   */
  applyLimit(): void {
    let devices = 0;
    for (const set of this.byRank) {
      devices += set.devices;
      set.isKept = devices <= this.#limit;
    }
  }
}

/** What is missing from the samples of an instance. */
export interface LeftOut {
  /** `PROJECT/NAME` */
  readonly instance: string;
  readonly kind: DeviceKind['name'] | 'samples';
  /** Whether a device is missing that counts for a total or a finding. */
  readonly affectsFacts: boolean;
}

/** Counts the lines of one instance in `/1.0/metrics`. */
export class InstanceTally {
  readonly key: string;
  /** Undefined if the instance is not listed. */
  readonly instance: Instance | undefined;
  readonly #withoutDevice = new LineSet();
  readonly #byKind = new Map<DeviceKind, DeviceTally>();

  constructor(key: string, instance: Instance | undefined) {
    this.key = key;
    this.instance = instance;
  }

  setOf(kind: DeviceKind | undefined, labels: string): LineSet {
    if (!kind) return this.#withoutDevice;
    let tally = this.#byKind.get(kind);
    if (!tally) {
      tally = new DeviceTally(kind, this.instance);
      this.#byKind.set(kind, tally);
    }
    return tally.setOf(labels);
  }

  /** Returns the number of lines that remain. */
  applyLimits(): number {
    for (const tally of this.#byKind.values()) tally.applyLimit();
    return sumOf(this.#sets, ({ isKept, lines }) => (isKept ? lines : 0));
  }

  dropAll(): void {
    for (const set of this.#sets) set.isKept = false;
  }

  listLeftOut(): readonly LeftOut[] {
    if (!this.#withoutDevice.isKept) return [{ instance: this.key, kind: 'samples', affectsFacts: true }];
    const leftOut: LeftOut[] = [];
    for (const [{ name: kind }, { byRank }] of this.#byKind) {
      if (byRank.every(({ isKept }) => isKept)) continue;
      const affectsFacts = kind === 'interfaces' ? !this.#hasAllNics(byRank) : !byRank[COUNTED].isKept;
      leftOut.push({ instance: this.key, kind, affectsFacts });
    }
    return leftOut;
  }

  /** The traffic of all other interfaces passes through these. */
  #hasAllNics(byRank: readonly LineSet[]): boolean {
    const configured = this.instance ? listNicNames(this.instance).length : 0;
    return sumOf(byRank, ({ devices, isKept }) => (isKept ? devices : 0)) >= Math.max(1, configured);
  }

  get #sets(): readonly LineSet[] {
    return [this.#withoutDevice, ...[...this.#byKind.values()].flatMap(({ byRank }) => byRank)];
  }
}
