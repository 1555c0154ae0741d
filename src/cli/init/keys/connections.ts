import { type Document, isAlias, isCollection, isMap, parse, parseDocument, type YAMLMap } from 'yaml';
import type { AccessConfig } from '../../../config/http-access.ts';
import type { Config } from '../../../config/schema.ts';
import type { InstanceRule } from '../../../protocols/lxd/instance-finder.ts';
import { fingerprintOfFile, normalizeFingerprint } from '../../../protocols/tls/fingerprint.ts';
import { type FrrConfig, hasAccessKeys, mergeAccess } from '../../../sources/frr/config.ts';
import { sourcesIn } from '../configured-sources.ts';
import type { LxdAccess } from '../lxd-access.ts';
import { renderEdited } from '../merge.ts';

export type ConnectionKeys = AccessConfig & { readonly endpoints?: readonly string[] | undefined };

/** A place in the configuration that connects to LXD or Incus. */
export interface Connection {
  readonly source: string;
  readonly path: readonly (string | number)[];
  readonly keys: ConnectionKeys;
  /** The instances in which the source runs programs through it. */
  readonly rules: readonly InstanceRule[];
}

/** @param instance `PROJECT/NAME` */
export function ruleFor(instance: string): InstanceRule {
  const [project, name] = instance.split('/');
  return { project, name };
}

export function listConnections(config: Config): readonly Connection[] {
  const { frr, probes } = sourcesIn(config);
  const probeRules = (probes?.targets ?? []).flatMap(({ from }) => (from ? ruleFor(from) : []));
  return Object.entries(config.sources).flatMap(([source, settings]): readonly Connection[] => {
    if (!settings) return [];
    if (source === 'lxd' || source === 'incus')
      return [{ source, path: ['sources', source], keys: settings as ConnectionKeys, rules: [] }];
    if (source === 'frr' && frr) return listRouterConnections(frr);
    const { instances = [], lxd } = settings as { instances?: InstanceRule[]; lxd?: ConnectionKeys };
    const rules = source === 'probes' ? probeRules : instances;
    return lxd ? [{ source, path: ['sources', source, 'lxd'], keys: lxd, rules }] : [];
  });
}

function listRouterConnections(frr: FrrConfig): readonly Connection[] {
  const connections: Connection[] = [];
  const inheriting: InstanceRule[] = [];
  for (const [index, { lxd }] of frr.routers.entries()) {
    if (!lxd) continue;
    const rule = { project: lxd.project, name: lxd.instance };
    const path = ['sources', 'frr', 'routers', index, 'lxd'];
    if (hasAccessKeys(lxd)) connections.push({ source: 'frr', path, keys: mergeAccess(frr.lxd, lxd), rules: [rule] });
    else inheriting.push(rule);
  }
  return [...connections, { source: 'frr', path: ['sources', 'frr', 'lxd'], keys: frr.lxd, rules: inheriting }];
}

/** The connection of the source `lxd` or `incus`. */
export const mainKeysOf = (config: Config | undefined): ConnectionKeys | undefined =>
  (config?.sources['lxd'] ?? config?.sources['incus']) as ConnectionKeys | undefined;

export const socketsOf = ({ endpoints = [] }: ConnectionKeys): readonly string[] =>
  endpoints.filter((endpoint) => endpoint.startsWith('unix:'));

/** Undefined if it has none, or if the file is lost. */
export function fingerprintIn({ certificate }: Pick<ConnectionKeys, 'certificate'>): string | undefined {
  try {
    return certificate && fingerprintOfFile(certificate);
  } catch {
    return undefined;
  }
}

export const pinOf = ({ server_certificate: certificate, server_fingerprint: pin }: ConnectionKeys) =>
  pin === undefined ? fingerprintIn({ certificate }) : normalizeFingerprint(pin);

/** Whether both log in to one cluster in the same way, even if one of them has a copy of the key. */
export function isSameLogin(a: ConnectionKeys, b: ConnectionKeys): boolean {
  if (a === b || socketsOf(a).some((socket) => socketsOf(b).includes(socket))) return true;
  const pins = new Set([pinOf(a), pinOf(b)].filter((pin) => pin !== undefined));
  if (pins.size > 1 || a.certificate === undefined) return false;
  return a.certificate === b.certificate || (fingerprintIn(a) !== undefined && fingerprintIn(a) === fingerprintIn(b));
}

/** The connections that get a new key together with the source `lxd` or `incus`. */
export function listSharing(config: Config): readonly Connection[] {
  const main = mainKeysOf(config);
  return listConnections(config).filter(({ keys }) => main && isSameLogin(keys, main));
}

/** The configuration with the key of a token, which the file does not name yet. The old key may be revoked. */
export function withNewKey(config: Config, { certificate, isNew, keyFile }: LxdAccess): Config {
  for (const { keys } of isNew ? listSharing(config) : [])
    if (keys.certificate) Object.assign(keys, { certificate, key_file: keyFile });
  return config;
}

/** Changes the connections in the text. Behind an alias, that changes the anchor. An undefined value deletes its key. */
export function editConnections(
  text: string,
  connections: readonly Connection[],
  changesOf: (keys: ConnectionKeys) => Readonly<Record<string, unknown>>,
): string {
  const document = parseDocument(text);
  const before = String(document);
  for (const { keys, path, source } of connections) {
    // A source without this key uses the cluster's connection.
    if (path.length === 3 && parse(text, { merge: true }).sources[source].lxd === undefined) continue;
    const node = findMap(document, path);
    for (const [key, value] of Object.entries(changesOf(keys))) {
      if (value === undefined) node.delete(key);
      else node.set(key, Array.isArray(value) ? document.createNode(value) : value);
    }
  }
  return String(document) === before ? text : renderEdited(document, text);
}

function findMap(document: Document, path: Connection['path']): YAMLMap {
  let node: unknown = document.contents;
  for (const step of path) {
    node = isCollection(node) ? node.get(step, true) : undefined;
    if (isAlias(node)) node = node.resolve(document);
  }
  if (!isMap(node)) throw new Error(`${path.join('.')} cannot be changed: write it without a merge key`);
  return node;
}
