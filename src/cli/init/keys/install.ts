import { existsSync } from 'node:fs';
import { relative } from 'node:path';
import type { Config } from '../../../config/schema.ts';
import { describeError } from '../../../engine/errors.ts';
import type { Identity } from '../../../protocols/tls/identity.ts';
import { print } from '../../print.ts';
import { printable } from '../../printable.ts';
import type { ConfigFile } from '../config-file.ts';
import { configuredAccess, hasOtherCertificate } from '../configured-access.ts';
import { addPendingKeys, listPendingKeys, readPendingKey } from '../pending-key.ts';
import { type Discovery, lxdKeys } from '../render.ts';
import { type Client, clientOf, fingerprintOf, hasKey, isTrusted, readInfo, readRightsOf } from './client.ts';
import {
  type Connection,
  editConnections,
  fingerprintIn,
  listConnections,
  listSharing,
  mainKeysOf,
  pinOf,
  socketsOf,
} from './connections.ts';
import {
  chooseKeyFiles,
  createKey,
  isFromOtherHost,
  type KeyFiles,
  listEarlierKeys,
  readOwnKey,
  saveKey,
  tryReadIdentity,
} from './key-files.ts';
import type { KeyContext, KeyPlan } from './plan.ts';
import { findInstances, listAddedRules } from './programs.ts';
import { addReadOnlyKey, describeRemoval, removeKeys } from './trust-store.ts';

/**
 * Saves the new key, and gives it to the configured sources that had the old one. The replaced keys stay pending.
 * @returns the discovery with the new key and its permissions
 */
export async function installKey(
  plan: KeyPlan,
  discovery: Discovery,
  saved: ConfigFile,
  context: KeyContext,
): Promise<Discovery> {
  const { folder } = context;
  const client = clientOf(plan.access);
  const config = existsSync(saved.path) ? saved.load() : undefined;
  const sharing = config && (await isSameServer(config, client)) ? listSharing(config) : [];
  const configured = sharing.length > 0 ? filesOf(config) : undefined;
  const former = configured && tryReadIdentity(configured);
  const own = await listOwnKeys(client, configured, listOtherKeys(config, sharing), context);
  const replaced = own.filter((other) => !isFromOtherHost(other));
  const tokenKey = plan.action === 'save' ? readPendingKey(folder)?.identity : undefined;
  const key = tokenKey ?? (await createKey());
  // If the configured key is the full access, its file is about to be replaced.
  const identity = replaced.find((other) => hasKey(client, other));
  await addPendingKeys(folder, client, { otherKeys: [...replaced, key], ...(identity && { identity }) });
  const rights = tokenKey ? discovery.lxd.rights : await limit(client, key, discovery, sharing, configured);
  const files = chooseKeyFiles(
    folder,
    discovery.lxd.server,
    [...own, ...listPendingKeys(readPendingKey(folder))],
    configured,
  );
  const result = { ...discovery, access: { ...discovery.access, ...files }, lxd: { ...discovery.lxd, rights } };
  const text = config && editConnections(saved.read(), sharing, (keys) => listChanges(keys, result, folder));
  saveKey(files, key);
  if (text && text !== saved.read()) saved.update(text);
  if (former) await mentionFormerKey(client, former, replaced, files === configured ? undefined : configured?.keyFile);
  return result;
}

function filesOf(config: Config | undefined): KeyFiles | undefined {
  const { certificate, key_file: keyFile } = mainKeysOf(config) ?? {};
  return certificate && keyFile ? { certificate, keyFile } : undefined;
}

/** Fingerprints of the keys that other connections go on using. */
function listOtherKeys(config: Config | undefined, sharing: readonly Connection[]): readonly (string | undefined)[] {
  const isSharing = ({ path }: Connection) => sharing.some((other) => other.path.join('.') === path.join('.'));
  const others = (config ? listConnections(config) : []).filter((connection) => !isSharing(connection));
  return others.map(({ keys }) => fingerprintIn(keys));
}

/** The options of `init` can name another server than the configuration, such as a second local daemon. */
async function isSameServer(config: Config, client: Client): Promise<boolean> {
  const main = mainKeysOf(config);
  const known = configuredAccess(config);
  if (!main || client.pin === undefined) return main !== undefined;
  if (known?.certificate) return !(await hasOtherCertificate(known, client.pin, [client.endpoint]));
  const [endpoint] = socketsOf(main);
  const info = endpoint === undefined ? undefined : await readInfo({ endpoint }).catch(() => undefined);
  return (info?.environment?.certificate_fingerprint ?? pinOf(main) ?? client.pin) === client.pin;
}

/** The configured key and those of earlier runs, if `init` has created them for this server. */
async function listOwnKeys(
  server: Client,
  configured: KeyFiles | undefined,
  otherKeys: readonly (string | undefined)[],
  { file, folder }: KeyContext,
): Promise<readonly Identity[]> {
  const own = configured && readOwnKey(configured, folder);
  const keys = own ? [own] : [];
  for (const identity of listEarlierKeys(file)) if (await isTrusted({ ...server, identity })) keys.push(identity);
  return keys.filter((key) => !otherKeys.includes(fingerprintOf(key)));
}

async function limit(
  admin: Client,
  key: Identity,
  discovery: Discovery,
  sharing: readonly Connection[],
  configured?: KeyFiles,
) {
  const rules = [...sharing.flatMap((connection) => connection.rules), ...listAddedRules(discovery, sharing)];
  const execIn = await findInstances(admin, rules, await listGranted(admin, configured));
  try {
    const rights = await addReadOnlyKey(admin, key, execIn, configured && fingerprintIn(configured));
    print('✓ The server refuses a write with the new key.');
    return rights;
  } catch (error) {
    await removeKeys(admin, [key], admin).catch(() => undefined);
    throw new Error(`the read-only key was not created: ${describeError(error)}`);
  }
}

async function listGranted(server: Client, files: KeyFiles | undefined): Promise<readonly string[]> {
  const client = { ...server, identity: tryReadIdentity(files ?? {}) };
  const info = client.identity && (await readInfo(client));
  return (info?.auth === 'trusted' && (await readRightsOf(client, info)).execIn) || [];
}

function listChanges(keys: Connection['keys'], discovery: Discovery, folder: string) {
  const { ca_file, certificate = '', endpoints, key_file: keyFile = '', ...trust } = lxdKeys(discovery);
  const hasFiles = keys.certificate === certificate && keys.key_file === keyFile;
  const files = { certificate: relative(folder, certificate), key_file: relative(folder, keyFile) };
  const network = { endpoints, ca_file, ...trust, server_certificate: undefined };
  return {
    ...(socketsOf(keys).length > 0 && network),
    ...(!hasFiles && files),
    token: undefined,
    token_file: undefined,
  };
}

/** A key that `init` has not created here may be that of a replica, or an administrator's only one. */
async function mentionFormerKey(server: Client, key: Identity, replaced: readonly Identity[], keptFile?: string) {
  if (replaced.map(fingerprintOf).includes(fingerprintOf(key)) || !(await isTrusted({ ...server, identity: key })))
    return;
  print(
    '! The previous key stays valid, because init has not created it on this host, or another source uses it.',
    `  If nobody needs it, run: ${await describeRemoval(server, key)}`,
    ...(keptFile ? [printable(`  If ${keptFile} is a copy of your own key, delete that file.`)] : []),
  );
}
