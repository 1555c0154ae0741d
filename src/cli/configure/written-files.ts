import { createHash } from 'node:crypto';
import { chmodSync, chownSync, existsSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { replaceFile } from '../replace-file.ts';

export interface GeneratedFile {
  /** Relative to the folder of the `Destination`. */
  readonly path: string;
  readonly text: string;
  readonly isSecret?: boolean;
}

export interface Destination {
  readonly folder: string;
  /** File in `folder` with the checksums of the last run, by which edits are recognised. */
  readonly checksumFile: string;
  /** Id of the group that can read secrets. */
  readonly group: number;
  /** Whether a file that rackwatch has not written may be replaced. */
  readonly isReplaceable?: (path: string) => boolean;
}

/** `edited`: the user's version is kept. `conflict`: so it is, and a changed version waits in `PATH.new`. */
export type Outcome = 'written' | 'unchanged' | 'removed' | 'edited' | 'conflict';
export type Outcomes = ReadonlyMap<string, Outcome>;

const checksumsSchema = z.record(z.string(), z.string());
type Checksums = Readonly<z.output<typeof checksumsSchema>>;

const checksumOf = (content: string | Buffer): string => createHash('sha256').update(content).digest('hex');
const checksumOfFile = (file: string) => (existsSync(file) ? checksumOf(readFileSync(file)) : undefined);

/** Without valid checksums, every file that differs counts as edited. */
export function readChecksums({ checksumFile, folder }: Pick<Destination, 'checksumFile' | 'folder'>): Checksums {
  const file = join(folder, checksumFile);
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '{}';
  try {
    return checksumsSchema.parse(JSON.parse(text));
  } catch {
    return {};
  }
}

/** Writes the files, and removes those of the last run that are no longer needed. Never changes an edited file. */
export function writeFiles(files: readonly GeneratedFile[], destination: Destination): Outcomes {
  const before = readChecksums(destination);
  const checksums = { ...before };
  const outcomes = new Map<string, Outcome>();
  try {
    for (const file of files) {
      outcomes.set(file.path, updateFile(file, before[file.path], destination));
      checksums[file.path] = checksumOf(file.text);
    }
    for (const path of Object.keys(before).filter((known) => !outcomes.has(known) && !known.includes('..'))) {
      delete checksums[path];
      if (checksumOfFile(join(destination.folder, path)) !== before[path]) continue;
      rmSync(join(destination.folder, path));
      outcomes.set(path, 'removed');
    }
  } finally {
    // Secret, because a password could be guessed from its checksum.
    const text = `${JSON.stringify(checksums, null, 2)}\n`;
    write({ path: destination.checksumFile, text, isSecret: true }, destination);
  }
  return outcomes;
}

function updateFile(file: GeneratedFile, lastChecksum: string | undefined, destination: Destination): Outcome {
  const path = join(destination.folder, file.path);
  const [present, wanted] = [checksumOfFile(path), checksumOf(file.text)];
  const isUnedited = [undefined, lastChecksum, wanted].includes(present) || destination.isReplaceable?.(file.path);
  if (isUnedited) {
    rmSync(`${path}.new`, { force: true });
    if (present === wanted) return 'unchanged';
    write(file, destination);
    return 'written';
  }
  if (wanted === lastChecksum && !existsSync(`${path}.new`)) return 'edited';
  write({ ...file, path: `${file.path}.new` }, destination);
  return 'conflict';
}

/** Ignores the umask, because Prometheus, Alertmanager and Grafana run as other users. */
function write({ isSecret, path, text }: GeneratedFile, { folder, group }: Destination): void {
  const file = join(folder, path);
  createFolder(dirname(file));
  replaceFile(file, text, isSecret ? 0o640 : 0o644);
  if (isSecret) chownSync(file, -1, group);
}

function createFolder(folder: string): void {
  if (existsSync(folder)) return;
  createFolder(dirname(folder));
  mkdirSync(folder);
  const { mode } = statSync(folder);
  // A needless chmod would drop the setgid bit if this user is not in the group.
  if ((mode & 0o755) !== 0o755) chmodSync(folder, mode | 0o755);
}

export function describeOutcomes(outcomes: Outcomes, folder: string): readonly string[] {
  const pathsWith = (...wanted: readonly Outcome[]) =>
    [...outcomes].flatMap(([path, outcome]) => (wanted.includes(outcome) ? [path] : []));
  const changed = pathsWith('written', 'removed');
  const shortNames = changed.map((path) => path.replace(/((?:rules|templates|secrets|dashboards)\/).*/, '$1'));
  return [
    changed.length > 0
      ? `Updated in ${folder}: ${[...new Set(shortNames)].join(', ')}`
      : `No file in ${folder} changed.`,
    ...pathsWith('edited').map((path) => `Kept your version of ${path}.`),
    ...pathsWith('conflict').map(
      (path) => `! ${path} was edited and is kept. Take over the changes of ${path}.new, and then delete that file.`,
    ),
  ];
}
