import { X509Certificate } from 'node:crypto';
import { codeOf, ExpectedRefusal } from '../../engine/errors.ts';
import { normalizeFingerprint } from '../tls/fingerprint.ts';
import { maxAge } from './ages.ts';
import type { ServerInfo } from './api.ts';
import { driverFor, listReadOnlyUsers, ROUTING_EXTENSION, scriptletOf } from './authorization.ts';
import type { LxdCluster } from './cluster.ts';
import { canReadConfig } from './trust.ts';

interface Access {
  /** Only `read-only` rules out writing. `unrouted` is full access despite the right scriptlet. */
  readonly scope: 'full' | 'unrouted' | 'projects' | 'permissions' | 'read-only' | 'unknown';
  /** The projects, the permissions, or the reason for the scope. */
  readonly detail?: string;
  readonly isRestricted?: boolean;
}

/** What the server's settings allow the identity of rackwatch to do. */
export interface Rights extends Access {
  readonly credential: 'certificate' | 'token' | 'unix socket';
  /** Empty unless the credential is a certificate. */
  readonly fingerprint: string;
  /** How the server can limit an identity to reading. */
  readonly readOnlyBy: 'group' | 'scriptlet' | undefined;
  readonly needsRouting: boolean;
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

/** A GET request. Undefined if the server hides the answer. */
type Read = <T>(path: string) => Promise<T | undefined>;

const hidden: Access = { scope: 'unknown', detail: 'the server does not show it the settings that decide' };

/** Only reads settings: trying a write could change the server. */
export async function readRights(
  read: Read,
  { clientCertificate, usesSocket }: Pick<LxdCluster, 'clientCertificate' | 'usesSocket'>,
  info: ServerInfo,
): Promise<Rights> {
  const has = (extension: string) => info.api_extensions.includes(extension);
  const readOnlyBy = has('access_management_tls') ? 'group' : has('authorization_scriptlet') ? 'scriptlet' : undefined;
  const server = { readOnlyBy, needsRouting: has(ROUTING_EXTENSION) } as const;
  if (usesSocket) return { ...server, credential: 'unix socket', fingerprint: '', scope: 'full' };
  const usesCertificate = clientCertificate !== undefined && (info.auth_user_method ?? 'tls') === 'tls';
  const fingerprint = usesCertificate
    ? normalizeFingerprint(new X509Certificate(clientCertificate).fingerprint256)
    : '';
  const identity = readOnlyBy === 'group' ? await read<CurrentIdentity>('/1.0/auth/identities/current') : undefined;
  const access = identity?.fine_grained ? accessOfIdentity(identity) : await readAccess(read, fingerprint, info);
  return { ...server, credential: usesCertificate ? 'certificate' : 'token', fingerprint, ...access };
}

function accessOfIdentity({ effective_permissions: listed }: CurrentIdentity): Access {
  if (listed === undefined) return hidden;
  const permissions = listed ?? [];
  const isReadOnly = permissions.every(({ entitlement }) => /^(viewer|can_view.*)$/.test(entitlement));
  const detail = permissions.map(({ entitlement, url }) => `${entitlement} on ${url}`).join(', ') || 'none';
  return { scope: isReadOnly ? 'read-only' : 'permissions', detail };
}

async function readAccess(read: Read, fingerprint: string, info: ServerInfo): Promise<Access> {
  const seesConfig = canReadConfig(info);
  if (!fingerprint) return seesConfig ? accessByDriver(driverFor('oidc', info), '', info) : hidden;
  const trusted = await read<TrustedCertificate>(`/1.0/certificates/${fingerprint}`);
  const isRestricted = trusted?.restricted;
  const driver = driverFor(isRestricted ? 'tls-restricted' : 'tls', info);
  if (driver === 'tls')
    return { scope: 'projects', detail: trusted?.projects?.join(', ') || 'none', isRestricted: true };
  if (isRestricted === undefined) return seesConfig && driver === 'allow' ? { scope: 'full' } : hidden;
  if (!seesConfig && info.environment?.server === 'incus') return hidden;
  return { ...accessByDriver(driver, fingerprint, info), isRestricted };
}

function accessByDriver(driver: string, fingerprint: string, info: ServerInfo): Access {
  const users = listReadOnlyUsers(info);
  // Behind a proxy, the server may know the client by another certificate.
  const isNamed = info.auth_user_name === fingerprint && users?.includes(fingerprint);
  if (driver === 'allow') {
    if (!scriptletOf(info)) return { scope: 'full' };
    return { scope: isNamed ? 'unrouted' : 'full', detail: 'Incus does not apply the authorization scriptlet to it' };
  }
  if (driver !== 'scriptlet') return { scope: 'unknown', detail: `rackwatch cannot check the rules in ${driver}` };
  if (!users || !fingerprint)
    return { scope: 'unknown', detail: 'rackwatch cannot check a custom authorization scriptlet' };
  return isNamed
    ? { scope: 'read-only', detail: 'the authorization scriptlet limits it' }
    : { scope: 'full', detail: 'the authorization scriptlet does not name its whole fingerprint' };
}

const abilities: Readonly<Record<Access['scope'], string>> = {
  full: 'has write access',
  unrouted: 'still has write access',
  projects: 'can change everything in its projects',
  permissions: 'has write access',
  'read-only': 'can only read',
  unknown: 'may have write access',
};

/** Completes a sentence whose subject is the identity. */
export const describeAccess = ({ detail, scope }: Rights): string =>
  `${abilities[scope]}${detail ? ` (${detail})` : ''}`;

/** Cached for a minute. A setting that cannot be read counts as hidden. */
export async function currentRights(cluster: LxdCluster, signal: AbortSignal): Promise<Rights> {
  const errorTtl = (error: unknown) => (['forbidden', 'not_found'].includes(codeOf(error)) ? maxAge.list : 0);
  const read = <T>(path: string) => cluster.getCached<T>(path, signal, maxAge.list, errorTtl).catch(() => undefined);
  return readRights(read, cluster, (await cluster.topology(signal)).info);
}

/**
 * Throws the error, as an `ExpectedRefusal` if the kind of identity explains it. Incus withholds warnings and events from
 * viewers, unlike LXD. Both withhold warnings from restricted certificates.
 */
export async function throwRefusal(
  error: unknown,
  data: 'warnings' | 'events',
  cluster: LxdCluster,
  signal: AbortSignal,
): Promise<never> {
  if (codeOf(error) !== 'forbidden') throw error;
  const { scope } = await currentRights(cluster, signal);
  const mayBeIncusViewer = cluster.server === 'incus' && (scope === 'read-only' || scope === 'unknown');
  throw mayBeIncusViewer || (scope === 'projects' && data === 'warnings') ? new ExpectedRefusal(error) : error;
}
