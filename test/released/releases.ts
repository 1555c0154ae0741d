import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '../support/temporary.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));

/** The released commits. `record.ts` has written a folder for each. */
export const releases = readdirSync(folder).filter((name) => /^[0-9a-f]{7}$/.test(name));

export const LATEST_RELEASE: string = JSON.parse(readFileSync(`${folder}latest.json`, 'utf8')).commit;

export const pathOf = (release: string, file: string): string => `${folder}${release}/${file}`;
export const read = (release: string, file: string): string => readFileSync(pathOf(release, file), 'utf8');
export const linesOf = (release: string, file: string): readonly string[] => read(release, file).trim().split('\n');

/** Earlier releases have fewer kinds of files. */
export const releasesWith = (file: string): readonly string[] =>
  releases.filter((release) => existsSync(pathOf(release, file)));

/** Returns the state file in a copy of a recorded state folder, because the readers rename a file that they reject. */
export function copyState(release: string, stateFolder: string): string {
  const copy = temporaryFolder();
  cpSync(pathOf(release, stateFolder), copy, { recursive: true });
  return join(copy, 'state.json');
}
