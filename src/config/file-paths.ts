import { existsSync } from 'node:fs';
import { basename, isAbsolute, join, resolve } from 'node:path';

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

const ovnSocketKeys = /^sources\.ovn\.(unixctl\.\w+|vswitches\.\d+\.(vswitchd|controller))$/;

const isSocketKey = (name: string): boolean => socketKeys.test(name) || ovnSocketKeys.test(name);

/** A value with a colon is an address: `tcp:10.0.0.1:2605`. */
const isSocketPath = (path: readonly string[], value: string): boolean =>
  /^[^/:][^:]*$/.test(value) && isSocketKey(path.join('.'));

/** The socket, or the folder of sockets, on this host that a value of the configuration names. */
export function findSocket(keys: readonly string[], value: string): { path: string; isFolder: boolean } | undefined {
  const [, address] = /^unix:(?:\/\/)?(\/.+)/.exec(value) ?? [];
  if (address !== undefined) return { path: address, isFolder: false };
  const [key = '', name] = [keys.at(-1), keys.join('.')];
  const isLocal = key === FOLDER_KEY || isSocketKey(name);
  return isLocal && !/^\w+:/.test(value) ? { path: value, isFolder: key.endsWith('sockets') } : undefined;
}

/** Makes each path in the configuration absolute. @param folder the folder of the configuration file */
export function resolvePaths(value: unknown, folder: string): unknown {
  const resolveText = (text: string, path: readonly string[]): string => {
    const key = path.at(-1) ?? '';
    const isPath = fileKindOf(key) !== undefined || key === FOLDER_KEY || isSocketPath(path, text);
    return isPath ? (findCredential(text, key) ?? resolve(folder, text)) : text;
  };
  const resolveAt = (node: unknown, path: readonly string[]): unknown => {
    if (Array.isArray(node)) return node.map((item, index) => resolveAt(item, [...path, String(index)]));
    if (typeof node === 'object' && node !== null)
      return Object.fromEntries(Object.entries(node).map(([key, child]) => [key, resolveAt(child, [...path, key])]));
    return typeof node === 'string' && node !== '' ? resolveText(node, path) : node;
  };
  return resolveAt(value, []);
}

/** The path of a secret that systemd passes to the service (`LoadCredential=lxd.key:/etc/rackwatch/lxd.key`). */
function findCredential(path: string, key: string): string | undefined {
  const { CREDENTIALS_DIRECTORY: folder } = process.env;
  const isSecret = ['key', 'secret', 'keyring'].includes(fileKindOf(key) ?? '');
  if (folder === undefined || !isSecret || isAbsolute(path)) return undefined;
  const credential = join(folder, basename(path));
  return existsSync(credential) ? credential : undefined;
}
