import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Logger } from 'pino';
import * as z from 'zod';
import { readJsonFile } from '../config/configured-file.ts';
import { describeError } from '../engine/errors.ts';

/** Does nothing unless systemd has created the folder. */
export function writeRuntimeFile(name: string, text: string, log: Logger): void {
  const folder = process.env['RUNTIME_DIRECTORY'];
  if (folder === undefined) return;
  try {
    writeFileSync(join(folder, name), text);
  } catch (error) {
    log.warn({ file: name, reason: describeError(error) }, 'cannot write to the runtime directory');
  }
}

const RELOAD_FILE = 'reload.v1.json';

const reloadSchema = z.object({
  release: z.string(),
  /** Finished reloads since the start. */
  count: z.number(),
  error: z.string().optional(),
  /** When it began to read the configuration. */
  loadedAtMs: z.number().optional(),
  /** Whether a key has changed that only a start reads. */
  needsRestart: z.boolean(),
});

/** The result of the last SIGHUP. `configure` reads it from a file, because the address or the login may just have changed. */
export type ReloadResult = z.output<typeof reloadSchema>;

export const writeReloadResult = (result: ReloadResult, log: Logger): void =>
  writeRuntimeFile(RELOAD_FILE, JSON.stringify(result), log);

export const readReloadResult = (root: string): ReloadResult | undefined =>
  readJsonFile(join(root, 'run/rackwatch', RELOAD_FILE), reloadSchema);
