import { createHash } from 'node:crypto';
import { type Memory, remember } from '../../engine/memory.ts';

const ANSWERED_ADDRESS = 'answered_address';
export const FORWARDED_MEMBER = 'forwarded_member';

/** Remembers how the members were reached, so that a lost address is still a fault after a restart. */
export class AddressMemory {
  readonly #memory: Memory;
  readonly #endpoints: readonly string[];
  readonly #endpointsDigest: string;

  constructor(memory: Memory, endpoints: readonly string[]) {
    this.#memory = memory;
    this.#endpoints = endpoints;
    this.#endpointsDigest = createHash('sha256').update(endpoints.toSorted().join(' ')).digest('hex').slice(0, 12);
  }

  /**
   * After a change of the endpoints, only the addresses among them still count. Otherwise an owner who closes the
   * cluster network on purpose, or moves rackwatch to another host, could never end the fault.
   */
  hasAnswered(address: string): boolean {
    const digest = this.#memory.get(ANSWERED_ADDRESS).get(address);
    return digest === this.#endpointsDigest || (digest !== undefined && this.#endpoints.includes(address));
  }

  addAnswered(address: string): void {
    remember(this.#memory, ANSWERED_ADDRESS, address, this.#endpointsDigest);
  }

  isForwarded(member: string, address: string): boolean {
    return this.#memory.get(FORWARDED_MEMBER).get(member) === address;
  }

  setForwarded(member: string, address: string, isForwarded: boolean): void {
    remember(this.#memory, FORWARDED_MEMBER, member, isForwarded ? address : undefined);
  }

  /** Forgets the addresses that no member has any more. */
  keepOnly(addresses: ReadonlySet<string>): void {
    const answered = [...addresses].filter((address) => this.hasAnswered(address));
    this.#memory.set(
      ANSWERED_ADDRESS,
      answered.map((address) => [address, this.#endpointsDigest]),
    );
    const forwarded = [...this.#memory.get(FORWARDED_MEMBER)];
    this.#memory.set(
      FORWARDED_MEMBER,
      forwarded.filter(([, address]) => addresses.has(address)),
    );
  }
}
