import type { DiscoveryFacts, Service } from '../../config/services.ts';
import { defineFacts } from '../../engine/insight.ts';
import type { LoadedCertificate } from '../../protocols/control/haproxy-certificates.ts';

export interface HaproxyFacts extends DiscoveryFacts {
  readonly service: Service;
  /** Whether HAProxy responded in this cycle. */
  readonly answers: boolean;
  /** Set if it has not answered because the request has timed out. */
  readonly hasTimedOut?: true;
  readonly servers: readonly BackendServer[];
  /** While HAProxy does not answer: the servers of its last response, whose states are out of date. */
  readonly formerServers?: readonly BackendServer[];
  /** Frontends with their sessions. The one without a name is the whole process. */
  readonly frontends: readonly Frontend[];
  /** Failed reloads since the last successful one; absent without a master socket. */
  readonly failedReloads?: number;
  /** Old workers that are still running after reloads; absent without a master socket. */
  readonly oldWorkers?: number;
  /** The certificates that are in use. */
  readonly certificates: readonly LoadedCertificate[];
  /** The files that HAProxy lists but has not described, or `all` if it does not list them. */
  readonly unreadCertificates?: readonly string[] | 'all';
}

export interface Frontend {
  readonly name: string;
  /** Whether it accepts connections; undefined if HAProxy's exporter reports UP, which is unreliable. */
  readonly isOpen?: boolean | undefined;
  readonly sessions?: number | undefined;
  /** Configured `maxconn`. */
  readonly limit?: number | undefined;
}

/** A server of a backend. Unused slots of a `server-template` do not count as servers. */
export interface BackendServer {
  readonly backend: string;
  readonly name: string;
  /** IP address without the port; empty if HAProxy does not report it. */
  readonly address: string;
  readonly port?: number;
  /** Whether it receives requests, or would receive them as a backup. */
  readonly isUp: boolean;
  /** Whether an operator or the server's agent has set it to maintenance or drained it. */
  readonly isAdminDown?: boolean;
  /** If true, the server keeps the weight and state that its agent last returned. */
  readonly isAgentCheckFailing?: boolean;
}

export const haproxyFacts = defineFacts<HaproxyFacts>('haproxy');
