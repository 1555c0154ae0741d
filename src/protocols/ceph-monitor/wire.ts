import { SourceError } from '../../engine/errors.ts';

/** Decodes Ceph's little-endian encoding (doc/dev/encoding.rst). Throws SourceError `protocol` on truncated data. */
export class Reader {
  readonly #bytes: Buffer;
  readonly #name: string;
  #offset = 0;

  /** @param name describes the data in error messages */
  constructor(bytes: Buffer, name: string) {
    this.#bytes = bytes;
    this.#name = name;
  }

  get remaining(): number {
    return this.#bytes.length - this.#offset;
  }

  u8(): number {
    return this.#bytes.readUInt8(this.#advance(1));
  }

  u16(): number {
    return this.#bytes.readUInt16LE(this.#advance(2));
  }

  u32(): number {
    return this.#bytes.readUInt32LE(this.#advance(4));
  }

  i32(): number {
    return this.#bytes.readInt32LE(this.#advance(4));
  }

  u64(): bigint {
    return this.#bytes.readBigUInt64LE(this.#advance(8));
  }

  /** Returns a view of the buffer, not a copy. */
  take(length: number): Buffer {
    const start = this.#advance(length);
    return this.#bytes.subarray(start, start + length);
  }

  /** Reads a u32 length, then that many bytes. */
  blob(): Buffer {
    return this.take(this.u32());
  }

  text(): string {
    return this.blob().toString('utf8');
  }

  /** @param itemBytes minimum size of an item, to reject impossible lengths before memory is allocated */
  listLength(itemBytes: number): number {
    const count = this.u32();
    if (count * itemBytes > this.remaining)
      throw this.protocolError(`${count} items do not fit in the remaining bytes`);
    return count;
  }

  /**
   * Reads a versioned structure. Fields that newer peers append are skipped.
   * @param maxVersion latest supported version
   */
  structure(maxVersion: number): Reader {
    const [, compatVersion, length] = [this.u8(), this.u8(), this.u32()];
    if (compatVersion > maxVersion) throw this.protocolError(`version ${compatVersion} is not supported`);
    return new Reader(this.take(length), this.#name);
  }

  /** Throws if bytes are left. */
  requireEnd(): void {
    if (this.remaining > 0) throw this.protocolError(`${this.remaining} unexpected bytes`);
  }

  protocolError(reason: string): SourceError {
    return new SourceError('protocol', `${this.#name}: ${reason}`);
  }

  #advance(length: number): number {
    if (length > this.remaining) throw this.protocolError('truncated');
    const start = this.#offset;
    this.#offset += length;
    return start;
  }
}

export const u8 = (value: number): Buffer => Buffer.of(value);

export function u16(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(2);
  bytes.writeUInt16LE(value);
  return bytes;
}

export function u32(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32LE(value);
  return bytes;
}

export function u64(value: bigint): Buffer {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeBigUInt64LE(value);
  return bytes;
}

/** Encodes a u32 length, then the bytes. Strings have the same format. */
export function blob(value: Uint8Array | string): Buffer {
  const bytes = Buffer.from(value as string);
  return Buffer.concat([u32(bytes.length), bytes]);
}
