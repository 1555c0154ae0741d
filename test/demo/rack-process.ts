import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { RackSize } from '../../src/demo/size.ts';
import { shortRunFlags } from '../support/node-flags.ts';

export interface RackProcess {
  /** The `sources` of a configuration for the rack. */
  readonly sources: Readonly<Record<string, object>>;
  close(): Promise<void>;
}

/**
 * Starts a simulated rack in another process, which can have another size.
 * @param delayMs delay of each response
 */
export async function startRackProcess(size: Partial<RackSize>, delayMs = 0): Promise<RackProcess> {
  const delayed = {
    execArgv: [...shortRunFlags, '--import', join(import.meta.dirname, 'slow-down.mjs')],
    env: { ...process.env, DELAY_MS: String(delayMs) },
  };
  const program = join(import.meta.dirname, '../../tools/bench/fleet-rack.mjs');
  const rack = fork(program, [JSON.stringify(size)], delayMs > 0 ? delayed : { execArgv: shortRunFlags });
  const [{ sources }] = await once(rack, 'message');
  return {
    sources,
    async close() {
      rack.disconnect();
      await once(rack, 'exit');
    },
  };
}
