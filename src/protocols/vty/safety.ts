import { isAtLeast, type Version } from './version.ts';

/** Oldest supported version. Formats before 8.4 are only known from the source code. */
export const OLDEST_SUPPORTED: Version = [7, 5, 0];

/** Smaller replies are sent at once, so disconnecting is safe in every version. */
export const SAFE_REPLY_BYTES = 128 * 1024;

/**
 * Maximum size of a reply that is safe in a version. If a client disconnects during a longer reply, FRR 10.2.0 to
 * 10.3.1 access freed memory and crash (https://github.com/FRRouting/frr/issues/19040). rackwatch reads replies to the
 * end, but it can be killed.
 */
export function maxSafeReplyBytes(version: Version): number {
  const isAffected = isAtLeast(version, [10, 2, 0]) && !isAtLeast(version, [10, 3, 2]);
  return isAffected ? SAFE_REPLY_BYTES : Number.POSITIVE_INFINITY;
}
