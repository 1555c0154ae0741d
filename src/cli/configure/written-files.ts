import {
  chmodSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { removeDrafts, replaceFile } from '../replace-file.ts';
import {
  type ChecksumLocation,
  type Checksums,
  checksumOf,
  checksumOfFile,
  listPending,
  moveUnreadableAside,
  pendingFileOf,
  readChecksums,
} from './checksums.ts';
import { findDigests, isSameDigest, withoutDigests } from './digest.ts';

export interface GeneratedFile {
  /** Relative to the folder of the `Destination`. */
  readonly path: string;
  readonly text: string;
  readonly isSecret?: boolean;
  /** For a file that contains secrets: whether an edited version has another value for one. */
  readonly hasOtherSecret?: (edited: string) => boolean;
}

export interface Destination extends ChecksumLocation {
  /** Id of the group that can read secrets. */
  readonly group: number;
  /** Whether a file that rackwatch has not written may be replaced. A copy of it is kept. */
  readonly isReplaceable?: (path: string) => boolean;
  /** Whether an unedited file that is no longer generated must go, even if an edited one names it. */
  readonly isAlwaysRemoved?: (path: string) => boolean;
  /** Only the outcomes are wanted. */
  readonly isDryRun?: boolean | undefined;
}

/**
 * `edited`: the user's version is kept. `conflict`: so it is, and a changed version waits in `PATH.new`. `copied`: this
 * is the copy of a foreign file that was replaced. `abandoned`: an edited file is no longer generated. `unused`: a
 * secret has changed, and an edited file still names its old copy. `stale`: a conflict in which the edited file
 * contains another secret. Deleting `PATH.new` does not end it. `unverified`: like `edited`, but the user's version lacks
 * the current digest.
 */
export type Outcome =
  | 'written'
  | 'unchanged'
  | 'removed'
  | 'edited'
  | 'unverified'
  | 'conflict'
  | 'stale'
  | 'unreadable'
  | 'copied'
  | 'abandoned'
  | 'unused';
export type Outcomes = ReadonlyMap<string, Outcome>;

/**
 * Writes the files, and removes those of the last run that are no longer needed. Never changes an edited file, or a
 * secret that it names. After an interruption, the next run finishes the job.
 */
export function writeFiles(wanted: readonly GeneratedFile[], destination: Destination): Outcomes {
  const { folder, isDryRun } = destination;
  const unreadable = isDryRun ? [] : moveUnreadableAside(destination);
  const outcomes = new Map<string, Outcome>(unreadable.map((path) => [path, 'unreadable']));
  const before = readChecksums(destination);
  const editedTexts = listEdited(wanted, destination).map(({ path }) => readFileSync(join(folder, path), 'utf8'));
  const isInUse = (path: string) =>
    !destination.isAlwaysRemoved?.(path) && editedTexts.some((text) => referenceTo(path).test(text));
  const files = wanted
    .filter(({ isSecret, path }) => isSecret && basename(dirname(path)) === 'secrets')
    .reduce((list, secret) => rename(list, secret.path, choosePath(secret, { before, folder, isInUse })), wanted);
  const checksums = Object.fromEntries(files.map(({ path, text }) => [path, checksumOf(text)]));
  for (const { path, text } of files)
    if (findDigests(text).length > 0) checksums[contentKey(path)] = checksumOf(withoutDigests(text));
  for (const file of files) outcomes.set(file.path, judgeFile(file, before, destination));
  const kept = judgeLeftovers(files, outcomes, { before, folder, isInUse });
  if (!isDryRun) store({ files, outcomes, before, checksums, kept }, destination);
  return outcomes;
}

interface Plan {
  readonly files: readonly GeneratedFile[];
  /** The copies of replaced files are added. */
  readonly outcomes: Map<string, Outcome>;
  readonly before: Checksums;
  readonly checksums: Checksums;
  /** Of the files that are no longer generated, but still in use. */
  readonly kept: Checksums;
}

function store({ before, checksums, files, kept, outcomes }: Plan, destination: Destination): void {
  const { checksumFile, folder } = destination;
  // Secret, because a password could be guessed from its checksum.
  const save = (path: string, value: object) =>
    write({ path, text: `${JSON.stringify(value, null, 2)}\n`, isSecret: true }, destination);
  for (const path of listPending(destination)) removeDrafts(join(folder, path));
  if (listChanged(outcomes).length > 0) {
    save(checksumFile, before);
    save(pendingFileOf(destination), { version: 1, checksums });
  }
  for (const file of files)
    if (isForeign(file, before[file.path], destination) && destination.isReplaceable?.(file.path))
      outcomes.set(keepCopy(file.path, folder), 'copied');
  for (const file of files) storeFile(file, outcomes.get(file.path), destination);
  for (const [path, outcome] of outcomes) if (outcome === 'removed') remove(path, folder);
  save(checksumFile, { ...checksums, ...kept });
  rmSync(join(folder, pendingFileOf(destination)), { force: true });
}

function storeFile(file: GeneratedFile, outcome: Outcome | undefined, destination: Destination): void {
  const path = `${file.path}.new`;
  if (outcome === 'conflict' || outcome === 'stale') write({ ...file, path }, destination);
  else rmSync(join(destination.folder, path), { force: true });
  if (outcome === 'written' || outcome === 'unused') write(file, destination);
}

/** Also removes the folders that become empty. */
function remove(path: string, folder: string): void {
  rmSync(join(folder, path));
  for (let parent = dirname(path); parent !== '.'; parent = dirname(parent)) {
    const inner = join(folder, parent);
    if (!lstatSync(inner).isDirectory() || readdirSync(inner).length > 0) return;
    rmdirSync(inner);
  }
}

export const listChanged = (outcomes: Outcomes): readonly string[] =>
  [...outcomes.keys()].filter((path) => outcomes.get(path) === 'written' || outcomes.get(path) === 'removed');

/** Adds the outcomes for the files of the last run that are no longer generated. @returns the checksums of those in use */
function judgeLeftovers(
  files: readonly GeneratedFile[],
  outcomes: Map<string, Outcome>,
  { before, folder, isInUse }: Folder,
): Checksums {
  const checksums: Record<string, string> = {};
  const isLeft = (path: string) => !outcomes.has(path) && !path.includes('..') && existsSync(join(folder, path));
  for (const [path, checksum] of Object.entries(before).filter(([old]) => isLeft(old))) {
    if (checksumOfFile(join(folder, path)) !== checksum) outcomes.set(path, 'abandoned');
    else if (isInUse(path)) {
      checksums[path] = checksum;
      const next = files.find((file) => withoutNumber(file.path) === withoutNumber(path));
      if (next && !isInUse(next.path)) outcomes.set(next.path, 'unused');
    } else outcomes.set(path, 'removed');
  }
  return checksums;
}

/** The files that `writeFiles` would not replace. */
export function listEdited(wanted: readonly GeneratedFile[], destination: Destination): readonly GeneratedFile[] {
  const before = readChecksums(destination);
  return wanted.filter((file) => isEdited(file, before[file.path], destination));
}

/** Matches the end of the path, because other programs see the folder elsewhere. */
const referenceTo = (path: string): RegExp =>
  new RegExp(`/${basename(path).replaceAll(/\W/g, '\\$&')}(?![\\w.-])`, 'g');

interface Folder {
  readonly folder: string;
  readonly before: Checksums;
  /** Whether an edited file names this one. */
  readonly isInUse: (path: string) => boolean;
}

const withoutNumber = (path: string): string => path.replace(/\.\d+$/, '');

/** A changed secret becomes `PATH.2` while its old content is in use, and keeps this name until it changes again. */
function choosePath({ path, text }: GeneratedFile, { before, folder, isInUse }: Folder): string {
  const checksum = checksumOf(text);
  const known = Object.keys(before).find((other) => withoutNumber(other) === path && before[other] === checksum);
  if (known !== undefined) return known;
  const isTaken = (other: string) => isInUse(other) && (checksumOfFile(join(folder, other)) ?? checksum) !== checksum;
  let candidate = path;
  for (let number = 2; isTaken(candidate); number++) candidate = `${path}.${number}`;
  return candidate;
}

const rename = (files: readonly GeneratedFile[], from: string, to: string): readonly GeneratedFile[] =>
  from === to
    ? files
    : files.map((file) =>
        file.path === from
          ? { ...file, path: to }
          : { ...file, text: file.text.replace(referenceTo(from), `/${basename(to)}`) },
      );

const isForeign = ({ path, text }: GeneratedFile, lastChecksum: string | undefined, { folder }: Destination): boolean =>
  ![undefined, lastChecksum, checksumOf(text)].includes(checksumOfFile(join(folder, path)));

const isEdited = (file: GeneratedFile, lastChecksum: string | undefined, destination: Destination): boolean =>
  isForeign(file, lastChecksum, destination) && !destination.isReplaceable?.(file.path);

/** Never replaces an earlier copy with another content. @returns the path of the copy */
function keepCopy(path: string, folder: string): string {
  const content = readFileSync(join(folder, path));
  const isTaken = (copy: string) => ![undefined, checksumOf(content)].includes(checksumOfFile(join(folder, copy)));
  let copy = `${path}.before-rackwatch`;
  for (let number = 2; isTaken(copy); number++) copy = `${path}.before-rackwatch.${number}`;
  replaceFile(join(folder, copy), content, statSync(join(folder, path)).mode & 0o777);
  return copy;
}

/** For the checksum without the digest, whose change nobody has to take over. */
const contentKey = (path: string): string => `${path}#content`;

function judgeFile(file: GeneratedFile, before: Checksums, destination: Destination): Outcome {
  const lastChecksum = before[file.path];
  const path = join(destination.folder, file.path);
  if (!isEdited(file, lastChecksum, destination))
    return checksumOfFile(path) === checksumOf(file.text) ? 'unchanged' : 'written';
  const isSame = checksumOf(withoutDigests(file.text)) === (before[contentKey(file.path)] ?? lastChecksum);
  const edited = readFileSync(path, 'utf8');
  const isStale = file.hasOtherSecret?.(edited);
  if (isSame && !isStale && !existsSync(`${path}.new`)) return hasDigestOf(file, edited) ? 'edited' : 'unverified';
  return isStale ? 'stale' : 'conflict';
}

const hasDigestOf = ({ text }: GeneratedFile, edited: string): boolean =>
  findDigests(text).every((wanted) => findDigests(edited).some((digest) => isSameDigest(digest, wanted)));

/** Ignores the umask, because Prometheus, Alertmanager and Grafana run as other users. */
function write({ isSecret, path, text }: GeneratedFile, { folder, group }: Destination): void {
  const file = join(folder, path);
  if (checksumOfFile(file) === checksumOf(text)) return;
  createFolder(dirname(file));
  replaceFile(file, text, isSecret ? 0o640 : 0o644, isSecret ? group : undefined);
}

const SET_GROUP_ID = 0o2000;

/** The group of the folder, so that the result is the same with and without sudo, unless this user cannot assign it. */
export function chooseGroup(folder: string): number {
  const { gid, mode } = statSync(folder);
  const isInherited = (mode & SET_GROUP_ID) !== 0;
  return isInherited || process.getuid?.() === 0 || process.getgroups?.().includes(gid)
    ? gid
    : (process.getegid?.() ?? gid);
}

function createFolder(folder: string): void {
  if (existsSync(folder)) return;
  createFolder(dirname(folder));
  const draft = `${folder}.new`;
  mkdirSync(draft, { recursive: true });
  const { mode } = statSync(draft);
  // A needless chmod would drop the setgid bit if this user is not in the group.
  if ((mode & 0o755) !== 0o755) chmodSync(draft, mode | 0o755);
  renameSync(draft, folder);
}
