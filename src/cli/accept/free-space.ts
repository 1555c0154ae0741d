import { statfsSync } from 'node:fs';
import { dirname } from 'node:path';

/** @throws an error that names the state folder, if it is full */
export function requireFreeSpace(stateFiles: readonly string[]): void {
  const full = stateFiles.map((file) => dirname(file)).find((folder) => statfsSync(folder).bavail === 0);
  if (full) throw new Error(`${full} is full, so rackwatch cannot store faults or acceptances; free some space first`);
}
