import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

/** Path of the repository, with a trailing slash. */
export const root = fileURLToPath(new URL('../../', import.meta.url));

/**
 * Writes generated files that have changed. With `--check`, lists them and exits with 1. With `--list`, prints the paths
 * of all files.
 * @param command the npm command that the error message recommends
 */
export function updateFiles(files: Iterable<readonly [file: string, text: string]>, command: string): void {
  if (process.argv.includes('--list')) {
    for (const [file] of files) process.stdout.write(`${file}\n`);
    return;
  }
  const outdated = [...files].filter(
    ([file, text]) => !existsSync(root + file) || readFileSync(root + file, 'utf8') !== text,
  );
  if (!process.argv.includes('--check')) for (const [file, text] of outdated) writeFileSync(root + file, text);
  else if (outdated.length > 0) {
    process.stderr.write(`out of date, run ${command}: ${outdated.map(([file]) => file).join(', ')}\n`);
    process.exitCode = 1;
  }
}
