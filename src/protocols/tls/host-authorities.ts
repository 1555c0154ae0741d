import { existsSync, readdirSync, statSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { readSystemFile } from '../text-file.ts';
import { splitCertificates } from './pem.ts';

/** The bundles of Debian, Red Hat, SUSE, and of Alpine and the BSDs. */
const bundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];

/** The files and folders with the CAs of this host. The variables have the meaning that OpenSSL and Node give them. */
export function authorityPaths(environment: NodeJS.ProcessEnv): readonly string[] {
  const { NODE_EXTRA_CA_CERTS: extra, SSL_CERT_DIR: folders, SSL_CERT_FILE: file } = environment;
  const paths = [file || bundles.find(existsSync), ...(folders || '/etc/ssl/certs').split(delimiter), extra];
  return paths.filter((path) => path !== undefined);
}

/** Changes if one of the files changes, or the list of a folder. */
export const versionOf = (paths: readonly string[]): string =>
  paths.map((path) => `${path} ${ifReadable(() => statSync(path).ctimeMs)}`).join();

/** The certificates in PEM. Like OpenSSL, it skips unreadable files, and those of a folder without a hashed name. */
export function readAuthorities(paths: readonly string[]): readonly string[] {
  const files = paths.flatMap((path) => ifReadable(() => hashedFilesIn(path)) ?? path);
  return [...new Set(files.flatMap((file) => splitCertificates(readSystemFile(file))))];
}

const hashedFilesIn = (folder: string): readonly string[] =>
  readdirSync(folder)
    .filter((name) => /^[\da-f]{8}\.\d+$/.test(name))
    .map((name) => join(folder, name));

function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
