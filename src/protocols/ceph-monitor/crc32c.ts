import * as zlib from 'node:zlib';

declare module 'node:zlib' {
  /** `@types/node` lacks it. */
  function crc32c(data: Buffer, value?: number): number;
}

/**
 * CRC-32C as Ceph uses it: starts with `seed`, and inverts neither that nor the result as zlib does (doc/dev/msgr2.rst,
 * "Frame format").
 * @returns an unsigned 32-bit integer
 */
export const crc32c = (bytes: Buffer, seed: number): number => ~zlib.crc32c(bytes, ~seed >>> 0) >>> 0;
