import { defineFacts } from '../../engine/insight.ts';
import { sum } from '../../engine/lists.ts';
import type { Attempt } from '../../protocols/probe/result.ts';

export { type Phase, phases } from '../../protocols/probe/result.ts';
export type { ServedCertificate } from '../../protocols/tls/certificate-facts.ts';
export { matchesWildcard } from '../../protocols/wildcard.ts';

/** The limit applies to the configured and to the derived probes separately. */
export const MAX_PROBES = 250;

/** Each of them costs its server a process for each URL and minute. */
export const MAX_PROBING_INSTANCES = 25;

/** A loss counts for `kept` rounds, and all are forgotten after `clean` rounds without one. */
export const LOSS_ROUNDS = { kept: 40, clean: 15 };

export type Protocol = 'http' | 'https' | 'tcp' | 'tls';

/** The keys of the configuration that select the derived probes. */
export interface ProbeSelection {
  readonly derived: boolean;
  readonly exclude_projects: readonly string[];
  readonly exclude_targets: readonly string[];
}

export interface ProbeTarget {
  readonly name: string;
  readonly protocol: Protocol;
  /** Name or address in the URL. */
  readonly host: string;
  readonly port: number;
  /** Only for a derived probe: the id of the forward, load balancer or proxy device that it tests. */
  readonly owner?: string;
  /** It connects to a configured address, instead of the one in DNS. */
  readonly bypassesDns?: boolean;
  /** A process on the server accepts the connections, and not the instance. */
  readonly isProxied?: boolean;
}

/** The last round of a probe. It only has a `failure` if a second attempt has failed as well. */
export interface ProbeResult extends ProbeTarget, Readonly<Attempt> {
  /** A small request was answered, and the large ones were not. */
  readonly onlyLargeFail: boolean;
  /** Whether the service has ever answered. */
  readonly hasAnswered: boolean;
  readonly passedAtMs: number | undefined;
  /** When it answered again after each of its recent losses. Failed requests in a row are one loss. */
  readonly lossesAtMs: readonly number[];
  /** Losses from before its first round may still count. */
  readonly mayLackLosses?: boolean;
}

export interface UrlResult {
  readonly url: string;
  /** `ipv4`: the URL has answered over IPv4 before, and now only answers over IPv6. */
  readonly failure?: 'resolve' | 'connect' | 'ipv4' | undefined;
  /** Its answer needed no packet of full size, so downloads may still hang. */
  readonly isSmall?: boolean;
  readonly hasPassed: boolean;
}

/** Why a probe can't run in its instance. `unread`: the server has not said what became of the request. */
export interface Obstacle {
  readonly kind: 'stopped' | 'deleted' | 'program' | 'rights' | 'unread';
  readonly reason: string;
}

/** The last round of the probes that run in one instance. */
export interface InternetResult {
  /** `PROJECT/NAME` */
  readonly instance: string;
  /** Empty if it has an `obstacle`. */
  readonly results: readonly UrlResult[];
  /** The number of rounds in a row in which no URL has answered. */
  readonly failedRounds: number;
  /** When a URL has last answered. Undefined if no running rackwatch has seen that, or stored it. */
  readonly passedAtMs?: number | undefined;
  readonly obstacle?: Obstacle;
}

/** One site alone can fail by itself, so an instance needs URLs of at least two. */
export const areOfSeveralHosts = (urls: readonly (string | URL)[]): boolean =>
  new Set(urls.map((url) => new URL(url).hostname)).size > 1;

/** The target of all probes that run in instances. */
export const INTERNET_TARGET = 'internet';

export interface ProbesFacts {
  readonly internet: readonly InternetResult[];
  readonly results: readonly ProbeResult[];
  /** How much older than the facts their first request is. */
  readonly roundSeconds: number;
  readonly selection: ProbeSelection;
  /** The stored ports that have answered, while there are no `results`. */
  readonly answeredPorts: readonly AnsweredPort[];
}

/** The kind of the expected things that are derived probes. */
export const ANSWERED_PORT = 'answered_port';

export const answeredPortName = ({ name, owner }: ProbeTarget): string => `${name} ${owner}`;

type AnsweredPort = Required<Pick<ProbeTarget, 'name' | 'host' | 'port' | 'owner'>>;

export function parseAnsweredPort(stored: string): AnsweredPort | undefined {
  const [, name, host, port, owner] = /^(\[?(\S+?)\]?:(\d+)) (.+)$/.exec(stored) ?? [];
  return name && host && owner ? { name, host, port: Number(port), owner } : undefined;
}

export const probesFacts = defineFacts<ProbesFacts>('probes');

/** Completes a sentence about a probe that passes, if it has not tested all that a client needs. */
export const caveatOf = ({ redirectsElsewhere }: Pick<Attempt, 'redirectsElsewhere'>): string | undefined =>
  redirectsElsewhere ? 'redirects to another host, which is not tested' : undefined;

export const totalSeconds = ({ seconds }: Pick<Attempt, 'seconds'>): number => sum(Object.values(seconds));
