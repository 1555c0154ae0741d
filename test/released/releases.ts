import { cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { temporaryFolder } from '../support/temporary.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));

/** The released commits. `record.ts` has written a folder for each. */
const releases = readdirSync(folder).filter((name) => /^[0-9a-f]{7}$/.test(name));

const latest = JSON.parse(readFileSync(`${folder}latest.json`, 'utf8'));
export const LATEST_RELEASE: string = latest.commit;
export const LATEST_VERSION: string = latest.version;

/** The folder with what the manual of the latest release shows. It can take the place of a release below. */
export const INTERFACE = 'interface';

export const pathOf = (release: string, file: string): string => `${folder}${release}/${file}`;
export const read = (release: string, file: string): string => readFileSync(pathOf(release, file), 'utf8');
export const linesOf = (release: string, file: string): readonly string[] => read(release, file).trim().split('\n');

/** Earlier releases have fewer kinds of files. @throws if none has the file, because its tests would then not run */
export function releasesWith(file: string): readonly string[] {
  const found = releases.filter((release) => existsSync(pathOf(release, file)));
  if (found.length === 0) throw new Error(`no release has ${file}`);
  return found;
}

/** Returns the state file in a copy of a recorded state folder, because the readers rename a file that they reject. */
export function copyState(release: string, stateFolder: string): string {
  const copy = temporaryFolder();
  cpSync(pathOf(release, stateFolder), copy, { recursive: true });
  return join(copy, 'state.json');
}
