import { isIPv4 } from 'node:net';
import { maxAge } from './ages.ts';
import type { Instance } from './api.ts';
import { listNics } from './nics.ts';

/** `InstanceAddressLost` needs one read after the two minutes that an instance has to boot. */
const CONFIRMATION_MS = 150_000;
/** An instance that was never seen with IPv4 may not need it, or may have lost it before rackwatch started. */
const MAX_UNSEEN_MS = 3_600_000;
const SAMPLE_SIZE = 10;

/** A period without IPv4. Times are from `performance.now()`. */
interface Gap {
  readonly revision: string;
  readonly since: number;
  readonly readAt: number;
}

const isNew = ({ readAt, since }: Gap): boolean => readAt - since < CONFIRMATION_MS;

/**
 * Chooses the instances without IPv4 whose state is read again after a minute, because no event reports an address.
 * At first that is all of them. Later it is a sample, and all again when one has recovered.
 */
export class Ipv4Rechecks {
  readonly #gaps = new Map<string, Gap>();
  readonly #seenWithIpv4 = new Set<string>();
  #sampledAt = Number.NEGATIVE_INFINITY;
  #recoveredAt = Number.NEGATIVE_INFINITY;

  /** @param instance with the state that was just read, or without one if that has failed */
  update(key: string, revision: string, instance: Instance, now: number): void {
    const known = this.#gaps.get(key);
    const gap = known?.revision === revision ? known : undefined;
    this.#gaps.delete(key);
    // It is stopped, or is a virtual machine without an agent.
    if ((instance.state?.processes ?? 0) <= 0) return;
    const nics = listNics(instance);
    if (nics.some((nic) => nic.addresses.some(({ address, scope }) => scope === 'global' && isIPv4(address)))) {
      this.#seenWithIpv4.add(key);
      if (gap && !isNew(gap)) this.#recoveredAt = now;
    } else if (nics.some(({ settings }) => settings['ipv4.address'] !== 'none'))
      this.#gaps.set(key, { revision, since: gap?.since ?? now, readAt: now });
  }

  /** Forgets all other instances. */
  retain(keys: ReadonlySet<string>): void {
    for (const collection of [this.#gaps, this.#seenWithIpv4])
      for (const key of collection.keys()) if (!keys.has(key)) collection.delete(key);
  }

  takeDue(now: number): ReadonlySet<string> {
    const due = new Set<string>();
    const others: { key: string; isLost: boolean; readAt: number }[] = [];
    for (const [key, gap] of this.#gaps) {
      const isLost = this.#seenWithIpv4.has(key);
      if (now - gap.readAt < maxAge.list || (!isLost && now - gap.since >= MAX_UNSEEN_MS)) continue;
      if (isNew(gap) || gap.readAt <= this.#recoveredAt) due.add(key);
      else others.push({ key, isLost, readAt: gap.readAt });
    }
    if (others.length === 0 || now - this.#sampledAt < maxAge.list) return due;
    this.#sampledAt = now;
    others.sort((a, b) => Number(b.isLost) - Number(a.isLost) || a.readAt - b.readAt);
    for (const { key } of others.slice(0, SAMPLE_SIZE)) due.add(key);
    return due;
  }
}
