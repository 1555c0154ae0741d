import { readlinkSync } from 'node:fs';

/**
 * Refuses to go on outside of isolate.sh, like isolation/require.sh.
 * @param command that provides the isolation, for the message
 */
export function requireIsolation(command: string): void {
  const namespace = process.env.RACKWATCH_ISOLATED;
  if (namespace === undefined || namespace !== readlinkSync('/proc/self/ns/pid'))
    throw new Error(`this only runs in isolation: use \`${command}\`, or test/support/labs/isolate.sh`);
}
