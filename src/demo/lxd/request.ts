import type { Identity } from '../../self-signed.ts';
import { isStandalone } from '../rack.ts';
import type { RackState } from '../state.ts';

/** Certificates that only the API reports. TLS connections use other ones. */
export interface ReportedCertificates {
  readonly clients: readonly { readonly name: string; readonly valid: Identity; readonly expiring: Identity }[];
  readonly expiringCluster: Identity;
}

/** A request to the simulated LXD API. `member` is the cluster member that handles it. */
export interface ApiRequest {
  readonly state: RackState;
  readonly member: string;
  /** Decoded path segments that match the `*` of the route. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
  /** `https://host:port` of every member. */
  readonly addresses: ReadonlyMap<string, string>;
  readonly certificate: string;
  readonly fingerprint: string;
  readonly reportedCertificates: ReportedCertificates;
}

export const projectOf = ({ query }: Pick<ApiRequest, 'query'>): string => query.get('project') ?? 'default';
export const isForAllProjects = ({ query }: Pick<ApiRequest, 'query'>): boolean => query.get('all-projects') === 'true';

/** An error response of LXD. */
export class ApiError extends Error {
  override readonly name = 'ApiError';
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** RFC 3339 with milliseconds. LXD writes nanoseconds, but simulated times are whole milliseconds. */
export const formatTime = (ms: number): string => new Date(ms).toISOString();

/** Returns a URL such as `/1.0/instances/c1?project=web`. The query is omitted for the default project. */
export const urlOf = (kind: string, name: string, project: string): string =>
  `/1.0/${kind}/${name}${project === 'default' ? '' : `?project=${project}`}`;

/** A standalone server has the name `none` wherever a cluster names a member. */
function withoutMemberNames(key: string, value: unknown): unknown {
  if (value && key === 'location') return 'none';
  return value && key === 'locations' ? ['none'] : value;
}

export const toJson = (body: object): string => JSON.stringify(body, isStandalone ? withoutMemberNames : undefined);
