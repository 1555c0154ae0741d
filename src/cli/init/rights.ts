import { X509Certificate } from 'node:crypto';
import type { ServerInfo, ServerName } from '../../protocols/lxd/api.ts';
import type { LxdCluster } from '../../protocols/lxd/cluster.ts';
import { normalizeFingerprint } from '../../protocols/tls/fingerprint.ts';
import type { Read } from './progress.ts';

/** What the client certificate may do on the server. */
export interface Rights {
  readonly fingerprint: string;
  readonly scope: 'full' | 'projects' | 'read-only' | 'permissions' | 'scriptlet' | 'unknown';
  /** The projects, or the permissions. */
  readonly names: readonly string[];
  /** How the server can limit an identity to reading. */
  readonly readOnlyBy: 'group' | 'scriptlet' | undefined;
}

/** `GET /1.0/auth/identities/current`, extension access_management of LXD. */
interface CurrentIdentity {
  readonly fine_grained?: boolean;
  readonly effective_permissions?: readonly { readonly entitlement: string; readonly url: string }[] | null;
}

interface TrustedCertificate {
  readonly restricted?: boolean;
  readonly projects?: readonly string[] | null;
}

/** Undefined for a unix socket. */
export async function readRights(read: Read, cluster: LxdCluster, info: ServerInfo): Promise<Rights | undefined> {
  if (cluster.clientCertificate === undefined) return undefined;
  const fingerprint = normalizeFingerprint(new X509Certificate(cluster.clientCertificate).fingerprint256);
  const hasGroups = cluster.hasExtension('access_management_tls');
  const hasScriptlet = cluster.hasExtension('authorization_scriptlet');
  const common = { fingerprint, readOnlyBy: hasGroups ? 'group' : hasScriptlet ? 'scriptlet' : undefined } as const;
  const identity = hasGroups ? await read<CurrentIdentity>('/1.0/auth/identities/current') : undefined;
  if (identity?.fine_grained) {
    const permissions = identity.effective_permissions ?? [];
    const isReadOnly = permissions.every(({ entitlement }) => /^(viewer|can_view.*)$/.test(entitlement));
    const names = permissions.map(({ entitlement, url }) => `${entitlement} on ${url}`);
    return { ...common, scope: isReadOnly ? 'read-only' : 'permissions', names };
  }
  const trusted = await read<TrustedCertificate>(`/1.0/certificates/${fingerprint}`);
  if (trusted?.restricted === undefined) return { ...common, scope: 'unknown', names: [] };
  if (trusted.restricted) return { ...common, scope: 'projects', names: trusted.projects ?? [] };
  return { ...common, scope: info.config?.['authorization.scriptlet'] ? 'scriptlet' : 'full', names: [] };
}

/** @param initCommand the command that takes a new token */
export function describeRights(rights: Rights | undefined, server: ServerName, initCommand: string): readonly string[] {
  if (!rights) return ['Rights: the unix socket gives full access. rackwatch only reads.'];
  const { fingerprint, names, readOnlyBy, scope } = rights;
  const id = fingerprint.slice(0, 12);
  const list = names.join(', ') || 'none';
  const abilities = {
    full: 'has full access, although rackwatch only reads',
    projects: `can change everything in its projects (${list}). rackwatch does not see other projects, warnings or links`,
    'read-only': `can only read (${list})`,
    permissions: `can change things, although rackwatch only reads (${list})`,
    scriptlet: 'has the rights that the authorization scriptlet of the server grants',
    unknown: 'is trusted, but may not read its own rights',
  };
  const sentence = `Rights: the certificate ${id} ${abilities[scope]}.`;
  if (['read-only', 'scriptlet', 'unknown'].includes(scope)) return [sentence];
  if (readOnlyBy === 'group')
    return [
      `${sentence} To replace it with one that can only read:`,
      '  lxc auth group create monitoring',
      '  lxc auth group permission add monitoring server viewer',
      `  lxc auth identity create tls/rackwatch-viewer --group monitoring | ${initCommand}`,
      `  ${scope === 'permissions' ? `lxc auth identity delete tls/${fingerprint}` : `lxc config trust remove ${id}`}`,
    ];
  const scriptlet =
    readOnlyBy === 'scriptlet' ? ['  An authorization scriptlet can limit it to reading: see docs/incusos.md.'] : [];
  if (scope === 'projects') return [sentence, ...scriptlet];
  return [
    `${sentence} To limit it to some projects, set restricted and projects:`,
    `  ${server === 'incus' ? 'incus' : 'lxc'} config trust edit ${id}`,
    ...scriptlet,
  ];
}
