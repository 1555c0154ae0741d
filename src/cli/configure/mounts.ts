import { existsSync, readdirSync, readlinkSync, type Stats, statSync } from 'node:fs';
import { dirname, isAbsolute, join, normalize, resolve } from 'node:path';
import { parse } from 'yaml';
import { fileKindOf, findSocket } from '../../config/file-paths.ts';
import { readText } from '../../protocols/text-file.ts';
import { defaultSockets } from '../../sources/haproxy/config.ts';

/* What the container of rackwatch needs from the host. Relative paths start at the folder of the configuration. */

type Entry = readonly [keys: readonly string[], value: string];

function entriesOf(value: unknown, keys: readonly string[] = []): readonly Entry[] {
  if (typeof value === 'string') return [[keys, value]];
  // Only Alertmanager needs the secrets of these keys.
  if (keys[0] === 'notify' || keys[0] === 'proxy' || typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, child]) => entriesOf(child, [...keys, key]));
}

const valuesOf = (entries: readonly Entry[], isWanted: (key: string) => boolean): readonly string[] => [
  ...new Set(entries.flatMap(([keys, value]) => (isWanted(keys.at(-1) ?? '') ? [value] : []))),
];

const filesOf = (entries: readonly Entry[]) => valuesOf(entries, (key) => (fileKindOf(key) ?? 'state') !== 'state');
const readYaml = (file: string) => parse(readText(file), { merge: true });
const nextTo = (file: string, path: string) => (isAbsolute(path) ? path : join(dirname(file), path));

/** A missing or forbidden path is no reason to write no files. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

const isOutside = (path: string): boolean => isAbsolute(path) || path.startsWith('..');

/** Also the files of `web_config_file`, and the targets of links within the folder. */
function listFiles(entries: readonly Entry[], folder: string): readonly string[] {
  const ofWebConfig = valuesOf(entries, (key) => key === 'web_config_file').flatMap((file) =>
    filesOf(entriesOf(attempt(() => readYaml(resolve(folder, file)).tls_server_config))).map((path) =>
      nextTo(file, path),
    ),
  );
  return [...filesOf(entries), ...ofWebConfig]
    .map(normalize)
    .flatMap((path) => (isOutside(path) ? [path] : withTarget(path, folder)));
}

/** The certificates, keys and passwords that `serve` reads, besides the configuration itself. */
export const listNamedFiles = (file: string): readonly string[] =>
  listFiles(entriesOf(readYaml(file)), dirname(file)).map((path) => resolve(dirname(file), path));

/** A link in a mounted folder needs its target too. */
function withTarget(path: string, folder: string): readonly string[] {
  const target = attempt(() => readlinkSync(resolve(folder, path)));
  return target === undefined ? [path] : [path, nextTo(path, target)];
}

/** A local HAProxy has default sockets. That of its master is optional, and not worth a mount of /run. */
const listDefaultSockets = (balancers: readonly object[] = []) =>
  balancers.some((balancer) => !['socket', 'address', 'metrics'].some((key) => key in balancer))
    ? [{ path: defaultSockets.socket, isFolder: false }]
    : [];

/** A mount of these would hide files of the image, or collide with another mount. */
const reservedFolders = /^\/(app|etc|tmp|usr|usr\/local|var)?$/;

export function listMounts(file: string) {
  const folder = dirname(file);
  const written = readYaml(file);
  const entries = entriesOf(written);
  const files = listFiles(entries, folder);
  const sockets = [
    ...entries.flatMap(([keys, value]) => findSocket(keys, value) ?? []),
    ...listDefaultSockets(written.sources?.haproxy?.servers),
  ]
    .flatMap((socket) => withTarget(socket.path, folder).map((path) => ({ ...socket, path })))
    .map(({ isFolder, path }) => {
      // A daemon creates a new socket at each start, which only a mount of the folder shows.
      const parent = dirname(isFolder ? join(path, '*') : normalize(path));
      return { path, parent, isFolder, isReserved: reservedFolders.test(parent) };
    });
  const ofSockets = sockets.flatMap(({ isFolder, isReserved, parent, path }) => {
    if (!isReserved) return [parent];
    return isFolder ? [] : [path];
  });
  const paths = [...new Set([...files, ...ofSockets])].filter(isOutside);
  const [stateFile] = valuesOf(entries, (key) => key === 'state_file');
  const socketFiles = sockets.flatMap(({ isFolder, parent, path }) =>
    isFolder || path.includes('*') ? listSockets(resolve(folder, parent)) : [path],
  );
  const access = checkAccess(
    statSync(file),
    [...files, ...ofSockets, ...socketFiles].map((path) => resolve(folder, path)),
  );
  return {
    paths: paths.filter((path) => !paths.some((other) => path.startsWith(`${other}/`))),
    stateFolder: stateFile && normalize(dirname(stateFile)),
    variables: valuesOf(entries, (key) => key === 'env'),
    groups: access.groups,
    problems: [...new Set([...sockets.flatMap((socket) => checkSocket(socket, folder)), ...access.problems])],
  };
}

const listSockets = (folder: string): readonly string[] =>
  (attempt(() => readdirSync(folder, { withFileTypes: true })) ?? [])
    .filter((entry) => entry.isSocket())
    .map(({ name }) => join(folder, name));

function checkSocket({ parent, path }: Readonly<Record<'parent' | 'path', string>>, folder: string): readonly string[] {
  const remedy = 'move the socket to a folder of its own';
  if (reservedFolders.test(parent)) return [`the container loses ${path} when its daemon restarts: ${remedy}`];
  if (/^(\/var)?\/run$/.test(parent)) return [`for ${path}, the container gets all sockets in ${parent}: ${remedy}`];
  return existsSync(resolve(folder, parent)) ? [] : [`the container does not start until ${parent} exists`];
}

/** The container runs as the owner of the configuration, without further groups and without the privileges of root. */
function checkAccess(user: Stats, paths: readonly string[]) {
  const groups = new Set<number>();
  const problems: string[] = [];
  for (const path of paths) {
    const stats = attempt(() => statSync(path));
    const right = stats?.isSocket() ? 0o2 : stats?.isDirectory() ? 0o1 : 0o4;
    if (!stats || stats.uid === user.uid || stats.mode & right) continue;
    if (stats.mode & (right << 3)) groups.add(stats.gid);
    else
      problems.push(
        `the container has the uid ${user.uid} and cannot open ${path}: give the group of that file access`,
      );
  }
  groups.delete(user.gid);
  return { groups: [...groups], problems };
}
