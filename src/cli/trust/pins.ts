import { type Document, isScalar, visit, type YAMLMap } from 'yaml';
import { resolvePaths } from '../../config/file-paths.ts';
import { type AccessConfig, loadTrustOptions } from '../../config/http-access.ts';
import { normalizeFingerprint } from '../../protocols/tls/fingerprint.ts';
import type { Authority } from './authority.ts';

/** A mapping of the configuration that pins the certificate of an LXD or Incus cluster. */
export interface Pin {
  readonly mapping: YAMLMap;
  readonly fingerprint: string;
  /** Empty for a router that inherits them. */
  readonly endpoints: readonly string[];
  readonly serverName: string | undefined;
}

const pinKeys = ['server_fingerprint', 'server_certificate'];

type Access = AccessConfig & { readonly endpoints?: string | readonly string[] };

/** Other sources, such as `frr` and `dns`, have their own access to the cluster. */
export function listPins(document: Document, folder: string): readonly Pin[] {
  const pins: Pin[] = [];
  visit(document, {
    Map(_key, mapping) {
      if (!pinKeys.some((key) => mapping.has(key))) return;
      const access = resolvePaths(mapping.toJS(document), folder) as Access;
      if (!access.endpoints && !mapping.has('instance')) return;
      pins.push({
        mapping,
        fingerprint: normalizeFingerprint(loadTrustOptions(access).pin ?? ''),
        endpoints: [access.endpoints ?? []]
          .flat()
          .filter((url) => url.startsWith('https:'))
          .map((url) => new URL(url).origin),
        serverName: access.server_name,
      });
    },
  });
  return pins;
}

/** Keeps comments and anchors. A pinned file is left as it is, because it may belong to another program. */
export function replacePin({ mapping }: Pin, trust: Authority | string): void {
  const [newKey, newValue] =
    typeof trust === 'string' ? ['server_fingerprint', trust] : ['server_name', trust.serverName];
  if (typeof trust !== 'string') {
    mapping.delete('server_name');
    if (trust.caFile) mapping.set('ca_file', trust.caFile);
  }
  for (const { key } of mapping.items) if (isScalar(key) && pinKeys.includes(String(key.value))) key.value = newKey;
  mapping.set(newKey, newValue);
}
