import { existsSync } from 'node:fs';
import { basename, isAbsolute, join, resolve } from 'node:path';
import type { Problem } from './problems.ts';

export type FileKind = 'certificate' | 'ca' | 'pinned' | 'key' | 'secret' | 'keyring' | 'cephConf' | 'text' | 'state';

/** Configuration keys whose value is a path, with the kind of file. A key has the same meaning in every source. */
const kinds: Readonly<Record<string, FileKind>> = {
  certificate: 'certificate',
  cert_file: 'certificate',
  ca_file: 'ca',
  client_ca_file: 'ca',
  authority: 'ca',
  server_certificate: 'pinned',
  key_file: 'key',
  password_file: 'secret',
  token_file: 'secret',
  headers_file: 'secret',
  url_file: 'secret',
  routing_key_file: 'secret',
  user_key_file: 'secret',
  bmc_key_file: 'secret',
  community_file: 'secret',
  privacy_password_file: 'secret',
  monitor_keyring: 'keyring',
  conf: 'cephConf',
  web_config_file: 'text',
  state_file: 'state',
};

/** Returns undefined if the value of the key is not the path of a file. */
export const fileKindOf = (key: string): FileKind | undefined => (Object.hasOwn(kinds, key) ? kinds[key] : undefined);

/** The value of this key is a folder. Its path is resolved, but its content is not checked. */
const FOLDER_KEY = 'admin_sockets';

/** Keys of sockets on this host. Sockets in instances and behind SSH have other keys. */
const socketKeys = /^sources\.(frr\.routers\.\d+\.sockets(\.\w+)?|\w+\.servers\.\d+\.(master_)?socket)$/;

/** A value with a colon is an address: `tcp:10.0.0.1:2605`. */
const isSocketPath = (path: readonly string[], value: string): boolean =>
  /^[^/:][^:]*$/.test(value) && socketKeys.test(path.join('.'));

const ovnSocketKeys = /^sources\.ovn\.(unixctl\.\w+|vswitches\.\d+\.(vswitchd|controller))$/;

/** The socket, or the folder of sockets, on this host that a value of the configuration names. */
export function findSocket(keys: readonly string[], value: string): { path: string; isFolder: boolean } | undefined {
  const [, address] = /^unix:(?:\/\/)?(\/.+)/.exec(value) ?? [];
  if (address !== undefined) return { path: address, isFolder: false };
  const [key = '', name] = [keys.at(-1), keys.join('.')];
  const isLocal = key === FOLDER_KEY || socketKeys.test(name) || ovnSocketKeys.test(name);
  return isLocal && !/^\w+:/.test(value) ? { path: value, isFolder: key.endsWith('sockets') } : undefined;
}

/** Resolves paths against `folder`, unless the file is in the working directory, where earlier releases looked. */
export function resolvePaths(value: unknown, folder: string) {
  const warnings: Problem[] = [];
  const resolveText = (text: string, path: readonly string[]): string => {
    if (isSocketPath(path, text)) return resolve(folder, text);
    const key = path.at(-1) ?? '';
    if (fileKindOf(key) === undefined && key !== FOLDER_KEY) return text;
    const credential = findCredential(text, key);
    if (credential !== undefined) return credential;
    const { ignored, used } = choosePath(text, folder, key !== 'state_file');
    if (ignored !== undefined) warnings.push({ path, message: `${text} exists twice: using ${used}, not ${ignored}` });
    return used;
  };
  const resolveAt = (node: unknown, path: readonly string[]): unknown => {
    if (Array.isArray(node)) return node.map((item, index) => resolveAt(item, [...path, String(index)]));
    if (typeof node === 'object' && node !== null)
      return Object.fromEntries(Object.entries(node).map(([key, child]) => [key, resolveAt(child, [...path, key])]));
    return typeof node === 'string' && node !== '' ? resolveText(node, path) : node;
  };
  return { value: resolveAt(value, []), warnings };
}

/** The path of a secret that systemd passes to the service (`LoadCredential=lxd.key:/etc/rackwatch/lxd.key`). */
function findCredential(path: string, key: string): string | undefined {
  const { CREDENTIALS_DIRECTORY: folder } = process.env;
  const isSecret = ['key', 'secret', 'keyring'].includes(fileKindOf(key) ?? '');
  if (folder === undefined || !isSecret || isAbsolute(path)) return undefined;
  const credential = join(folder, basename(path));
  return existsSync(credential) ? credential : undefined;
}

/** @param isLegacyKey whether earlier releases had this key and resolved it against the working directory */
function choosePath(
  path: string,
  folder: string,
  isLegacyKey: boolean,
): { readonly used: string; readonly ignored?: string } {
  const [fromWorkingDirectory, fromFolder] = [resolve(path), resolve(folder, path)];
  if (fromWorkingDirectory === fromFolder || !isLegacyKey || !existsSync(fromWorkingDirectory))
    return { used: fromFolder };
  return { used: fromWorkingDirectory, ...(existsSync(fromFolder) ? { ignored: fromFolder } : {}) };
}
