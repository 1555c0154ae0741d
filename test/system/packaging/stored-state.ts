import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { listFiles } from '../../cli/configure/folder.ts';

/** The lines of the files that only grow. */
export function readArchive(stateFolder: string): readonly string[] {
  const archive = join(stateFolder, 'state.json.archive');
  return listFiles(archive)
    .filter((file) => file.endsWith('.jsonl'))
    .flatMap((file) =>
      readFileSync(join(archive, file), 'utf8')
        .split('\n')
        .map((line) => `${file}: ${line}`),
    );
}

export const readHistory = (stateFolder: string): readonly Readonly<Record<string, unknown>>[] =>
  JSON.parse(readFileSync(join(stateFolder, 'state.json.history'), 'utf8')).entries;
