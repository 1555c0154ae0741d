import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

export const labs = join(import.meta.dirname, '../../support/labs');
export const isolate = join(labs, 'isolate.sh');

/** The environment of a contributor's shell. The run of this test is that machine, so the new run lies within it. */
export function outside() {
  // A short name, because it is part of the paths of sockets.
  const folder = mkdtempSync(join(tmpdir(), 't'));
  chmodSync(folder, 0o1777);
  return { RACKWATCH_ISOLATED: '', TMPDIR: folder };
}
