import { codeOf, ExpectedRefusal } from '../../engine/errors.ts';
import type { ErrorTtl } from '../memo.ts';
import { fingerprintOfPem } from '../tls/fingerprint.ts';
import { maxAge } from './ages.ts';
import type { ServerInfo, ServerName } from './api.ts';
import { driverFor, GROUPS_EXTENSION, ROUTING_EXTENSION, scriptletOf } from './authorization.ts';
import { parseOldRecipe, parseScriptlet } from './scriptlet.ts';
import { canReadConfig } from './trust.ts';

interface Access {
  /** Only `read-only` rules out writing, except through the programs of `execIn`. */
  readonly scope: 'full' | 'projects' | 'permissions' | 'read-only' | 'unknown';
  /** The projects, the permissions, or the reason for the scope. */
  readonly detail?: string;
  /** Whether some of the `permissions` change the whole server, and not only a project. */
  readonly isServerWide?: boolean;
  /** The instances in which a read-only identity may run programs, as `PROJECT/NAME`. */
  readonly execIn?: readonly string[];
  /** Whether a read-only identity gets the events of all projects. */
  readonly viewsEvents?: boolean;
  /** The scriptlet only knows the fingerprint, which changes if the client renews its certificate. */
  readonly canLiftLimit?: boolean;
}

/** What the server's settings allow the identity of rackwatch to do. */
export interface Rights extends Access {
  readonly credential: 'certificate' | 'token' | 'unix socket';
  /** Empty unless the credential is a certificate. */
  readonly fingerprint: string;
  /** Whether this release can limit an identity to reading, without an effect on others. */
  readonly hasReadOnlyKeys: boolean;
}

interface Permission {
  readonly entitlement: string;
  readonly url: string;
}

/** `GET /1.0/auth/identities/current`, extension access_management of LXD. */
interface CurrentIdentity {
  readonly fine_grained?: boolean;
  readonly effective_permissions?: readonly Permission[] | null;
}

interface TrustedCertificate {
  readonly restricted?: boolean;
  readonly projects?: readonly string[] | null;
}

interface Cluster {
  readonly server: ServerName;
  readonly clientCertificate: string | undefined;
  readonly usesSocket: boolean;
  getCached<T>(path: string, signal: AbortSignal, maxAgeMs: number, errorTtl: ErrorTtl): Promise<T>;
  topology(signal: AbortSignal): Promise<{ readonly info: ServerInfo }>;
}

/** A GET request. Undefined if the server hides the answer. */
type Read = <T>(path: string) => Promise<T | undefined>;

const hidden: Access = { scope: 'unknown', detail: 'the server does not show it the settings that decide' };

/** Only reads settings: trying a write could change the server. */
export async function readRights(
  read: Read,
  { clientCertificate, usesSocket }: Pick<Cluster, 'clientCertificate' | 'usesSocket'>,
  info: ServerInfo,
): Promise<Rights> {
  const has = (extension: string) => info.api_extensions.includes(extension);
  const server = { hasReadOnlyKeys: has(GROUPS_EXTENSION) || has(ROUTING_EXTENSION) };
  if (usesSocket) return { ...server, credential: 'unix socket', fingerprint: '', scope: 'full' };
  const usesCertificate = clientCertificate !== undefined && (info.auth_user_method ?? 'tls') === 'tls';
  const fingerprint = usesCertificate ? fingerprintOfPem(clientCertificate) : '';
  const identity = has(GROUPS_EXTENSION) ? await read<CurrentIdentity>('/1.0/auth/identities/current') : undefined;
  const access = identity?.fine_grained ? accessOfIdentity(identity) : await readAccess(read, fingerprint, info);
  return { ...server, credential: usesCertificate ? 'certificate' : 'token', fingerprint, ...access };
}

function accessOfIdentity({ effective_permissions: listed }: CurrentIdentity): Access {
  if (listed === undefined) return hidden;
  const permissions = listed ?? [];
  const others = permissions.filter((permission) => !execInstanceOf(permission));
  const writing = others.filter(({ entitlement }) => !/^(viewer|can_view.*)$/.test(entitlement));
  const isOnServer = ({ url }: Permission) => url === '/1.0';
  const describe = (list: readonly Permission[]) =>
    list.map(({ entitlement, url }) => `${entitlement} on ${url}`).join(', ') || 'none';
  const onServer = writing.filter(isOnServer);
  if (onServer.some(({ entitlement }) => entitlement === 'admin')) return { scope: 'full' };
  if (writing.length > 0)
    return { scope: 'permissions', detail: describe(permissions), isServerWide: onServer.length > 0 };
  return {
    scope: 'read-only',
    detail: describe(others),
    execIn: permissions.map(execInstanceOf).filter((instance) => instance !== undefined),
    viewsEvents: others.filter(isOnServer).some(({ entitlement }) => entitlement === 'viewer'),
  };
}

function execInstanceOf({ entitlement, url }: Permission): string | undefined {
  const [, name, query] = /^\/1\.0\/instances\/([^/?]+)\?(.*)$/.exec(url) ?? [];
  if (entitlement !== 'can_exec' || name === undefined) return undefined;
  return `${new URLSearchParams(query).get('project')}/${name}`;
}

async function readAccess(read: Read, fingerprint: string, info: ServerInfo): Promise<Access> {
  const seesConfig = canReadConfig(info);
  if (!fingerprint) return seesConfig ? accessByDriver(driverFor('oidc', info), '', info) : hidden;
  const trusted = await read<TrustedCertificate>(`/1.0/certificates/${fingerprint}`);
  const isRestricted = trusted?.restricted;
  const driver = driverFor(isRestricted ? 'tls-restricted' : 'tls', info);
  if (driver === 'tls') return { scope: 'projects', detail: trusted?.projects?.join(', ') || 'none' };
  if (isRestricted === undefined) return seesConfig && driver === 'allow' ? { scope: 'full' } : hidden;
  if (!seesConfig && info.environment?.server === 'incus') return hidden;
  return accessByDriver(driver, fingerprint, info);
}

function accessByDriver(driver: string, fingerprint: string, info: ServerInfo): Access {
  const scriptlet = scriptletOf(info);
  if (driver === 'allow')
    return scriptlet
      ? { scope: 'full', detail: 'Incus does not apply the authorization scriptlet to it' }
      : { scope: 'full' };
  if (driver !== 'scriptlet') return { scope: 'unknown', detail: `rackwatch cannot check the rules in ${driver}` };
  const oldEntries = parseOldRecipe(scriptlet);
  const entries = oldEntries ?? parseScriptlet(scriptlet);
  if (!entries || !fingerprint)
    return { scope: 'unknown', detail: 'rackwatch cannot check a custom authorization scriptlet' };
  // Behind a proxy, the server may know the client by another certificate.
  const entry = info.auth_user_name === fingerprint && entries.find((other) => other.fingerprint === fingerprint);
  if (!entry) return { scope: 'full', detail: 'the authorization scriptlet does not limit it' };
  return {
    scope: 'read-only',
    detail: 'the authorization scriptlet limits it',
    execIn: entry.exec.map((object) => object.replace(/^instance:/, '')),
    viewsEvents: entry.read.includes('can_view_events'),
    canLiftLimit: oldEntries !== undefined,
  };
}

const abilities: Readonly<Record<Access['scope'], string>> = {
  full: 'has write access',
  projects: 'can change everything in its projects',
  permissions: 'has write access',
  'read-only': 'can only read',
  unknown: 'may have write access',
};

/** Completes a sentence whose subject is the identity. */
export function describeAccess({ detail, execIn = [], scope }: Rights): string {
  const programs = execIn.length > 0 ? `, and run programs in ${execIn.join(', ')}` : '';
  return `${abilities[scope]}${detail ? ` (${detail})` : ''}${programs}`;
}

/** How to get a key with fewer permissions, if the server has one. @param command runs `init --read-only` */
export function adviseOnLimit({ canLiftLimit, hasReadOnlyKeys, scope }: Rights, command: string): string | undefined {
  if (canLiftLimit) {
    const remedy = hasReadOnlyKeys ? `run "${command}" to replace it` : 'protect it like a key with full access';
    return `the key can lift this limit by renewing its certificate, so ${remedy}`;
  }
  return hasReadOnlyKeys && scope === 'full' ? `to replace it with a read-only key, run "${command}"` : undefined;
}

/** Whether the server withholds no event about the instances that the identity can list. */
export const getsAllEvents = ({ scope, viewsEvents }: Rights): boolean =>
  scope === 'full' || scope === 'projects' || viewsEvents === true;

/** Cached for a minute. A setting that cannot be read counts as hidden. */
export async function currentRights(cluster: Cluster, signal: AbortSignal): Promise<Rights> {
  const errorTtl = (error: unknown) => (['forbidden', 'not_found'].includes(codeOf(error)) ? maxAge.list : 0);
  const read = <T>(path: string) => cluster.getCached<T>(path, signal, maxAge.list, errorTtl).catch(() => undefined);
  return readRights(read, cluster, (await cluster.topology(signal)).info);
}

/**
 * Throws the error, as an `ExpectedRefusal` if the kind of identity explains it. Incus withholds warnings from
 * viewers, unlike LXD, and events from some. Both withhold warnings from restricted certificates.
 */
export async function throwRefusal(
  error: unknown,
  data: 'warnings' | 'events',
  cluster: Cluster,
  signal: AbortSignal,
): Promise<never> {
  if (codeOf(error) !== 'forbidden') throw error;
  const { scope, viewsEvents } = await currentRights(cluster, signal);
  if (data === 'events' && viewsEvents) throw error;
  const mayBeIncusViewer = cluster.server === 'incus' && (scope === 'read-only' || scope === 'unknown');
  throw mayBeIncusViewer || (scope === 'projects' && data === 'warnings') ? new ExpectedRefusal(error) : error;
}
