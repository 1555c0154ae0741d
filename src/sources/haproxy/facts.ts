import type { SearchFacts, Service } from '../../config/services.ts';
import { defineFacts } from '../../engine/insight.ts';

export interface HaproxyFacts extends SearchFacts {
  readonly service: Service;
  /** Whether its socket answered in this cycle. */
  readonly answers: boolean;
  readonly servers: readonly BackendServer[];
  /** Frontends with their sessions. The one without a name is the whole process. */
  readonly frontends: readonly Frontend[];
  /** Failed reloads since the last successful one; absent without a master socket. */
  readonly failedReloads?: number;
  /** Old workers that are still running after reloads; absent without a master socket. */
  readonly oldWorkers?: number;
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
  /** Without port; empty if HAProxy does not report it. */
  readonly address: string;
  readonly port?: number;
  /** Whether it receives requests, or would receive them as a backup. */
  readonly isUp: boolean;
  /** Whether an operator or the server's agent has set it to maintenance or drained it. */
  readonly isAdminDown?: boolean;
  /** Whether its agent check fails, so that weight and state are the last ones that the agent returned. */
  readonly isAgentSilent?: boolean;
}

export const haproxyFacts = defineFacts<HaproxyFacts>('haproxy');
