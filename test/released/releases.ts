import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const folder = fileURLToPath(new URL('.', import.meta.url));

/** The released commits. `record.ts` has written a folder for each. */
export const releases = readdirSync(folder).filter((name) => /^[0-9a-f]{7}$/.test(name));

/** 0.8.0 */
export const LATEST_RELEASE = '879977a';

export const pathOf = (release: string, file: string): string => `${folder}${release}/${file}`;
export const read = (release: string, file: string): string => readFileSync(pathOf(release, file), 'utf8');
export const linesOf = (release: string, file: string): readonly string[] => read(release, file).trim().split('\n');

/** Earlier releases have fewer kinds of files. */
export const releasesWith = (file: string): readonly string[] =>
  releases.filter((release) => existsSync(pathOf(release, file)));
