import { X509Certificate } from 'node:crypto';
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { tryReadText } from '../../../config/configured-file.ts';
import { type Identity, readIdentity } from '../../../protocols/tls/identity.ts';
import { createIdentity } from '../../../self-signed.ts';
import { isInImage } from '../../configure/shipped.ts';
import { replaceFile } from '../../replace-file.ts';
import { hasOtherText } from '../files.ts';

export interface KeyFiles {
  readonly certificate: string;
  readonly keyFile: string;
}

/** A container of the image has a new host name in each run. */
const listHostNames = (): readonly string[] => (isInImage ? [] : [hostname().replace(/[^a-z\d]/gi, '-') || 'host']);

export const createKey = (): Promise<Identity> =>
  createIdentity({ commonName: 'rackwatch', usage: 'client', hosts: listHostNames() });

/** Such a key has come with a copy of the folder, and the original installation may still use it. */
export function isFromOtherHost({ certificate }: Identity): boolean {
  const { subjectAltName } = new X509Certificate(certificate);
  return subjectAltName !== undefined && listHostNames().some((name) => subjectAltName !== `DNS:${name}`);
}

export const keyFilesIn = (folder: string, name: string, suffix = ''): KeyFiles => ({
  certificate: join(folder, `${name}.crt${suffix}`),
  keyFile: join(folder, `${name}.key${suffix}`),
});

/** Undefined if a file is missing or damaged. */
export function tryReadIdentity({ certificate = '', keyFile = '' }: Partial<KeyFiles>): Identity | undefined {
  try {
    return readIdentity(certificate, keyFile);
  } catch {
    return undefined;
  }
}

/** Undefined unless `createKey` has made it, and it is in the folder. That can also have a copy of the user's own key. */
export function readOwnKey(files: KeyFiles, folder: string): Identity | undefined {
  const identity = dirname(files.keyFile) === folder ? tryReadIdentity(files) : undefined;
  const isOwn = identity && new X509Certificate(identity.certificate).subject === 'O=rackwatch\nCN=rackwatch';
  return isOwn ? identity : undefined;
}

/** The keys that earlier runs have left in the folder, including `lxd.key.old`, and that no other configuration names. */
export function listEarlierKeys(configFile: string): readonly Identity[] {
  const folder = dirname(resolve(configFile));
  const names = readdirSync(folder);
  const otherConfigs = names
    .filter((name) => /\.ya?ml$/.test(name) && name !== basename(configFile))
    .map((name) => tryReadText(join(folder, name)).text ?? '')
    .filter((text) => /^sources:/m.test(text));
  return names.flatMap((name) => {
    const [, stem, suffix] = /^((?:lxd|incus)(?:-\d+)?)\.key((?:\.old)*)$/.exec(name) ?? [];
    if (!stem || otherConfigs.some((text) => text.includes(name))) return [];
    return readOwnKey(keyFilesIn(folder, stem, suffix), folder) ?? [];
  });
}

/** The first files that don't exist, or that have one of the replaced keys. */
export function chooseKeyFiles(folder: string, name: string, replaced: readonly Identity[], preferred?: KeyFiles) {
  const texts = replaced.flatMap(({ certificate, key }) => [certificate, key]);
  const isFree = (file: string) => !existsSync(file) || texts.some((text) => !hasOtherText(file, text));
  const areFree = ({ certificate, keyFile }: KeyFiles) =>
    certificate !== keyFile && [certificate, keyFile].every((file) => dirname(file) === folder && isFree(file));
  if (preferred && areFree(preferred)) return preferred;
  for (let number = 1; ; number++) {
    const files = keyFilesIn(folder, number === 1 ? name : `${name}-${number}`);
    if (areFree(files)) return files;
  }
}

export function saveKey({ certificate, keyFile }: KeyFiles, identity: Identity): void {
  replaceFile(keyFile, identity.key, 0o640);
  replaceFile(certificate, identity.certificate, 0o644);
}

/** Deletes the files in the folder that still have one of the keys, or its certificate. */
export function deleteKeys(folder: string, keys: readonly Identity[]): void {
  const texts = keys.flatMap(({ certificate, key }) => [certificate, key]);
  const files = readdirSync(folder)
    .filter((name) => /\.(crt|key|pem)(\.old)*$/.test(name))
    .map((name) => join(folder, name));
  for (const file of files) if (texts.some((text) => !hasOtherText(file, text))) rmSync(file, { force: true });
}
