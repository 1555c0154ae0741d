import { createHash } from 'node:crypto';

/** A large simulated cluster needs the same ten thousand UUIDs twice a second. */
const uuidCache = new Map<string, string>();

/** A UUID that is derived from `seeds`, so that it is the same at every start. */
export function uuidOf(...seeds: readonly (string | number)[]): string {
  const name = seeds.join('\0');
  const uuid = uuidCache.get(name) ?? formatUuid(createHash('sha256').update(name).digest());
  uuidCache.set(name, uuid);
  return uuid;
}

/** A version 4 UUID (RFC 9562) from the first 16 bytes. */
export function formatUuid(bytes: Buffer): string {
  const uuid = Buffer.from(bytes.subarray(0, 16));
  uuid[6] = ((uuid[6] as number) & 0x0f) | 0x40;
  uuid[8] = ((uuid[8] as number) & 0x3f) | 0x80;
  return uuid.toString('hex').replace(/(.{8})(.{4})(.{4})(.{4})(.{12})/, '$1-$2-$3-$4-$5');
}
