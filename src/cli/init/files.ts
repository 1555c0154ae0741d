import { accessSync, constants, existsSync, mkdirSync, readFileSync, renameSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { tryReadText } from '../../config/configured-file.ts';
import { readConfigText } from '../../config/load.ts';
import { insights } from '../../insights/index.ts';
import { readText } from '../../protocols/text-file.ts';
import { sources } from '../../sources/index.ts';
import { setOwner } from '../owner.ts';
import { replaceFile } from '../replace-file.ts';
import { copiesIn, type OvnKeys, ovnKeyNames, ovnKeyParts } from './ovn-keys.ts';
import type { Discovery } from './render.ts';

/** @throws ConfigError if the text is not a valid configuration */
export function checkConfigText(file: string, text: string): void {
  readConfigText(text, file, sources, insights);
}

/** Keeps the line endings and the byte order mark of an existing file. @throws ConfigError if the text is not valid */
export function saveConfig(file: string, text: string): void {
  checkConfigText(file, text);
  const old = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const lineEnd = /\r\n?|\n/.exec(old)?.[0] ?? '\n';
  replaceFile(file, (old.startsWith('\ufeff') ? '\ufeff' : '') + text.replaceAll('\n', lineEnd));
}

/** A file with the same text is no obstacle, because an interrupted run may have written it. */
export const hasOtherText = (file: string, text: string): boolean =>
  existsSync(file) && tryReadText(file).text?.replaceAll('\r', '') !== text.replaceAll('\r', '');

/** Writes a key, a secret or a certificate completely or not at all. Keeps an existing file. */
export function createKeyFile(file: string, text: string): void {
  if (!existsSync(file))
    replaceFile(file, text, file.endsWith('.crt') && !text.includes('PRIVATE KEY') ? 0o644 : 0o640);
}

/** Renames an existing file to `NAME.old`, and that one to `NAME.old.old`. */
export function keepAsOld(file: string): void {
  if (!existsSync(file)) return;
  keepAsOld(`${file}.old`);
  renameSync(file, `${file}.old`);
}

/** Returns the files, or undefined if one of them exists with another key. */
export function saveOvnKeys(keys: OvnKeys, folder: string): OvnKeys | undefined {
  const files = copiesIn(folder);
  if (ovnKeyParts.some((part) => hasOtherText(files[part], keys[part]))) return undefined;
  for (const part of ovnKeyParts) createKeyFile(files[part], keys[part]);
  return files;
}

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
    const text = readText(file);
    if (hasOtherText(destination, text)) return file;
    createKeyFile(destination, text);
    return name;
  } catch {
    return file;
  }
}

export function createSecretsFolder(folder: string): void {
  const created = mkdirSync(join(folder, 'secrets'), { mode: 0o750, recursive: true });
  if (created) setOwner(created);
}

/** Saves a secret under a name that no other secret has. @returns its path relative to the folder */
export function saveSecret(folder: string, name: string, value: string): string {
  createSecretsFolder(folder);
  for (let number = 1; ; number++) {
    const path = `secrets/${number === 1 ? name : name.replace('.', `-${number}.`)}`;
    if (hasOtherText(join(folder, path), `${value}\n`)) continue;
    createKeyFile(join(folder, path), `${value}\n`);
    return path;
  }
}

/** Throws if the file cannot be written. Called before the first question to the user. */
export function checkWritable(file: string): void {
  const folder = dirname(resolve(file));
  if (!existsSync(folder)) throw new Error(`${file} cannot be written: the directory ${folder} does not exist`);
  if (!statSync(folder).isDirectory()) throw new Error(`${file} cannot be written: ${folder} is not a directory`);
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
