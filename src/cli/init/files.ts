import {
  accessSync,
  chmodSync,
  chownSync,
  constants,
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Discovery } from './render.ts';

/** Files that Prometheus and Alertmanager load. */
const alertFiles = ['prometheus.yml', 'prometheus-ha.yml', 'alertmanager.yml', 'rules', 'templates'];
const shippedAlertsFolder = fileURLToPath(new URL('../../../alerts/', import.meta.url));

/** Copies certificates and keys into the configuration folder, so that the folder is self-contained. */
export function copyKeys(discovery: Discovery, folder: string): Discovery {
  const { access, lxd, ovn } = discovery;
  const { certificate, keyFile } = access;
  const copy = (file: string, name: string) => copyInto(folder, file, name);
  const identity = certificate &&
    keyFile && { certificate: copy(certificate, `${lxd.server}.crt`), keyFile: copy(keyFile, `${lxd.server}.key`) };
  const tls = ovn.tls && {
    authority: copy(ovn.tls.authority, 'ovn-ca.crt'),
    certificate: copy(ovn.tls.certificate, 'ovn.crt'),
    key_file: copy(ovn.tls.key_file, 'ovn.key'),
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

/** Creates `secrets/` (passwords) and `alerts/` (Prometheus, Alertmanager) next to `file`, unless they exist. */
export function createFolders(file: string): readonly string[] {
  const folder = dirname(resolve(file));
  const [secretsFolder, alertsFolder] = [join(folder, 'secrets'), join(folder, 'alerts')];
  const created: string[] = [];
  if (!existsSync(secretsFolder)) {
    mkdirSync(secretsFolder, { mode: 0o750 });
    created.push('secrets/');
  }
  if (!existsSync(alertsFolder) && existsSync(shippedAlertsFolder)) {
    for (const name of alertFiles)
      cpSync(join(shippedAlertsFolder, name), join(alertsFolder, name), { recursive: true });
    created.push('alerts/');
  }
  return created;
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

/** Replaces the file atomically. Keeps its mode and owner, and follows symbolic links. */
export function replaceFile(file: string, text: string): void {
  const oldStats = existsSync(file) ? statSync(file) : undefined;
  const path = oldStats ? realpathSync(file) : file;
  const temporaryFile = `${path}.${process.pid}.new`;
  try {
    writeFileSync(temporaryFile, text, { flag: 'wx', mode: 0o644 });
    if (oldStats) {
      if (process.getuid?.() === 0) chownSync(temporaryFile, oldStats.uid, oldStats.gid);
      chmodSync(temporaryFile, oldStats.mode & 0o777);
    }
    renameSync(temporaryFile, path);
  } catch (error) {
    if (existsSync(temporaryFile)) unlinkSync(temporaryFile);
    throw error;
  }
}
