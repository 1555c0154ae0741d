import {
  decodeAll,
  decodeNumber,
  decodeOid,
  type Element,
  encode,
  encodeNumber,
  encodeOid,
  encodeText,
  tags,
} from './ber.ts';

type Oid = readonly number[];

/** An OID with a value: a scalar or a table cell. */
export interface Leaf {
  readonly oid: Oid;
  /** Called for each request. Returns undefined if the value does not exist. */
  value(): Buffer | undefined;
}

export function compareOids(a: Oid, b: Oid): number {
  const length = Math.min(a.length, b.length);
  for (let i = 0; i < length; i++) if (a[i] !== b[i]) return (a[i] as number) - (b[i] as number);
  return a.length - b.length;
}

/** Limits a response to one Ethernet frame, as Cisco IOS does. */
const MAX_VARBIND_BYTES = 1400;

/** An SNMPv2c agent (RFC 3416) that serves its leaves in the order of their OIDs. */
export class SnmpAgent {
  readonly #community: string;
  readonly #leaves: readonly Leaf[];

  constructor(community: string, leaves: readonly Leaf[]) {
    this.#community = community;
    this.#leaves = [...leaves].sort((a, b) => compareOids(a.oid, b.oid));
  }

  /** Returns undefined for a wrong community, or if the datagram is not a request. */
  answer(datagram: Buffer): Buffer | undefined {
    const [message] = decodeAll(datagram);
    const [version, community, pdu] = message ? decodeAll(message.content) : [];
    if (!version || !pdu || community?.content.toString() !== this.#community) return undefined;
    const [id, , maxRepetitions, varbindList] = decodeAll(pdu.content);
    if (!id || !maxRepetitions || !varbindList) return undefined;
    const oids = decodeAll(varbindList.content).map(({ content }) =>
      decodeOid((decodeAll(content)[0] as Element).content),
    );
    const varbinds = this.#varbindsFor(pdu.tag, oids, decodeNumber(maxRepetitions));
    const zero = encodeNumber(tags.integer, 0);
    const response = encode(tags.response, encode(id.tag, id.content), zero, zero, encode(tags.sequence, ...varbinds));
    return encode(tags.sequence, encode(version.tag, version.content), encodeText(this.#community), response);
  }

  #varbindsFor(tag: number, oids: readonly Oid[], maxRepetitions: number): readonly Buffer[] {
    if (tag === tags.get) return oids.map((oid) => this.#get(oid));
    const varbinds: Buffer[] = [];
    let size = 0;
    let lastOids = oids;
    for (let i = 0; i < (tag === tags.getBulk ? maxRepetitions : 1); i++) {
      const row = lastOids.map((oid) => this.#getNext(oid));
      for (const { varbind } of row) {
        size += varbind.length;
        if (size > MAX_VARBIND_BYTES && varbinds.length > 0) return varbinds;
        varbinds.push(varbind);
      }
      lastOids = row.map(({ oid }) => oid);
    }
    return varbinds;
  }

  #get(oid: Oid): Buffer {
    const leaf = this.#leaves[this.#lowerBound(oid)];
    const value = leaf && compareOids(leaf.oid, oid) === 0 ? leaf.value() : undefined;
    return encode(tags.sequence, encodeOid(oid), value ?? encode(tags.noSuchObject));
  }

  #getNext(previous: Oid): { readonly oid: Oid; readonly varbind: Buffer } {
    for (let i = this.#lowerBound([...previous, 0]); i < this.#leaves.length; i++) {
      const { oid, value } = this.#leaves[i] as Leaf;
      const encodedValue = value();
      if (encodedValue) return { oid, varbind: encode(tags.sequence, encodeOid(oid), encodedValue) };
    }
    return { oid: previous, varbind: encode(tags.sequence, encodeOid(previous), encode(tags.endOfMibView)) };
  }

  /** Index of the first leaf whose OID is greater than or equal to `oid`. */
  #lowerBound(oid: Oid): number {
    let [low, high] = [0, this.#leaves.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compareOids((this.#leaves[middle] as Leaf).oid, oid) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
