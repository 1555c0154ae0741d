import { readFileSync } from 'node:fs';

const manifest = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8')) as { version: string };

export const version: string = manifest.version;

/** The Git commit. `npm run build` writes it to the file `revision` next to this module. */
export const revision: string = readRevision();

function readRevision(): string {
  try {
    return readFileSync(new URL('revision', import.meta.url), 'utf8').trim() || 'unknown';
  } catch {
    return 'unknown';
  }
}
