import { closeSync, openSync, readSync } from 'node:fs';

export const MIB = 2 ** 20;
/** Most files are secrets of a few bytes, which are read for each request. */
const CHUNK_BYTES = 8 * 1024;

/** A file exceeds a limit. `fault` is the part of the message that follows its name. */
export class FileLimitError extends Error {
  readonly fault: string;

  constructor(file: string, fault: string) {
    super(`${file} ${fault}`);
    this.fault = fault;
  }
}

/** Stops at the limit, also for a device or a pipe, whose size is unknown. @throws FileLimitError, or an error of the system */
export function readLimited(file: string, maxBytes: number): Buffer {
  const descriptor = openSync(file, 'r');
  try {
    return readRest(descriptor, file, maxBytes);
  } finally {
    closeSync(descriptor);
  }
}

/** Reads from the current position of an open file. */
function readRest(descriptor: number, file: string, maxBytes: number): Buffer {
  const chunks: Buffer[] = [];
  for (let total = 0; total <= maxBytes;) {
    const chunk = Buffer.allocUnsafe(CHUNK_BYTES);
    const length = readSync(descriptor, chunk);
    if (length === 0) return Buffer.concat(chunks);
    chunks.push(chunk.subarray(0, length));
    total += length;
  }
  throw new FileLimitError(file, `is larger than the limit of ${maxBytes / MIB} MiB`);
}
