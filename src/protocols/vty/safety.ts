import { isAtLeast, type Version } from './version.ts';

/** Oldest supported version. The reply formats before 8.4 were only derived from FRR's source code. */
export const OLDEST_SUPPORTED: Version = [7, 5, 0];

/** FRR sends smaller replies in one piece, so a client can safely disconnect in every version. */
export const SAFE_REPLY_BYTES = 128 * 1024;

/**
 * Returns the maximum reply size that cannot crash this version of FRR. Versions 10.2.0 to 10.3.1 access freed memory
 * and crash if a client disconnects during a longer reply (https://github.com/FRRouting/frr/issues/19040). rackwatch
 * reads every reply to the end, but its process could be killed in the middle of one.
 */
export function maxSafeReplyBytes(version: Version): number {
  const isAffected = isAtLeast(version, [10, 2, 0]) && !isAtLeast(version, [10, 3, 2]);
  return isAffected ? SAFE_REPLY_BYTES : Number.POSITIVE_INFINITY;
}
