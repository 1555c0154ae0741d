import { accessSync, constants, existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { SERVICE_FOLDER } from '../default-config.ts';
import { ovnKeyNames } from './ovn-keys.ts';
import type { Discovery } from './render.ts';

/** Copies certificates and keys into the configuration folder, so that the folder is self-contained. */
export function copyKeys(discovery: Discovery, folder: string): Discovery {
  const { access, lxd, ovn } = discovery;
  const { certificate, keyFile } = access;
  const copy = (file: string, name: string) => copyInto(folder, file, name);
  const identity = certificate &&
    keyFile && { certificate: copy(certificate, `${lxd.server}.crt`), keyFile: copy(keyFile, `${lxd.server}.key`) };
  const tls = ovn.tls && {
    authority: copy(ovn.tls.authority, ovnKeyNames.authority),
    certificate: copy(ovn.tls.certificate, ovnKeyNames.certificate),
    key_file: copy(ovn.tls.key_file, ovnKeyNames.key_file),
  };
  return { ...discovery, access: { ...access, ...identity }, ovn: { ...ovn, tls } };
}

/** @returns the path relative to the folder, or `file` if it cannot be copied */
function copyInto(folder: string, file: string, name: string): string {
  const relativePath = relative(folder, file);
  if (!relativePath.startsWith('..')) return relativePath;
  const destination = join(folder, name);
  try {
    const bytes = readFileSync(file);
    if (!existsSync(destination))
      writeFileSync(destination, bytes, { flag: 'wx', mode: name.endsWith('.key') ? 0o640 : 0o644 });
    return readFileSync(destination).equals(bytes) ? name : file;
  } catch {
    return file;
  }
}

export function createSecretsFolder(folder: string): void {
  mkdirSync(join(folder, 'secrets'), { mode: 0o750, recursive: true });
}

/** Saves a secret under a name that is still free. @returns its path relative to the folder */
export function saveSecret(folder: string, name: string, value: string): string {
  createSecretsFolder(folder);
  for (let number = 1; ; number++) {
    const path = `secrets/${number === 1 ? name : name.replace('.', `-${number}.`)}`;
    if (existsSync(join(folder, path))) continue;
    writeFileSync(join(folder, path), `${value}\n`, { flag: 'wx', mode: 0o640 });
    return path;
  }
}

/** The service can only write to /var/lib/rackwatch. @returns the value of `state_file` */
export function prepareStateFile(folder: string): string {
  if (folder === SERVICE_FOLDER) return '/var/lib/rackwatch/state.json';
  mkdirSync(join(folder, 'state'), { recursive: true });
  return 'state/state.json';
}

/** Throws if the file cannot be written. Called before the first question to the user. */
export function checkWritable(file: string): void {
  const folder = dirname(resolve(file));
  if (!existsSync(folder)) throw new Error(`${file} cannot be written: the folder ${folder} does not exist`);
  if (!statSync(folder).isDirectory()) throw new Error(`${file} cannot be written: ${folder} is not a folder`);
  if (existsSync(file) && !statSync(file).isFile())
    throw new Error(`${file} cannot be written: it is not a regular file`);
  for (const path of existsSync(file) ? [file, folder] : [folder]) {
    try {
      accessSync(path, constants.W_OK);
    } catch {
      throw new Error(`${file} cannot be written: no permission to write to ${path}; use sudo or another --config`);
    }
  }
}
