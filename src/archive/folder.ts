import { mkdirSync } from 'node:fs';
import { join } from 'node:path';

const folderOf = (stateFile: string): string => `${stateFile}.archive`;

/** A file in the folder beside the state file, which releases before 0.5.0 never open. */
export const archiveFile = (stateFile: string, name: string): string => join(folderOf(stateFile), name);

/** Call it before each write, because an operator may delete the folder at any time. */
export function createArchive(stateFile: string): void {
  try {
    mkdirSync(folderOf(stateFile), { mode: 0o700 });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}
