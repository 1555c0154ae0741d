import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Returns a new folder. Vitest deletes all these folders at the end (build.ts). */
export const temporaryFolder = (): string =>
  mkdtempSync(join(process.env.RACKWATCH_TEST_FOLDER ?? tmpdir(), 'rackwatch-'));

/** Returns a path in a new folder. */
export const temporaryFile = (name: string): string => join(temporaryFolder(), name);
