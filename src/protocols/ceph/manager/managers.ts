import { setMaxListeners } from 'node:events';
import { delay } from '../../../engine/clock.ts';
import { codeOf, type ErrorCode, SourceError } from '../../../engine/errors.ts';
import { clockOffsetOf } from '../../http/client.ts';
import { notMetricsError, requireOk } from '../../http/require-ok.ts';
import type { HttpResponse } from '../../http/response.ts';
import type { WebUrl } from '../../http/web-url.ts';
import { explainFetchError, explainSlowCollection } from './cause.ts';
import type { FetchText } from './http-text.ts';

/**
 * - `active`: returns the metrics of the cluster.
 * - `standby`: returns an empty body, or redirects to another host.
 * - `unavailable`: anything else.
 */
export type ManagerAnswer =
  | {
      readonly manager: string;
      readonly state: 'active';
      readonly body: Buffer;
      readonly clockOffsetSeconds?: number | undefined;
    }
  /** `code` is set if the request to this manager failed, but the active manager reports it as a standby. */
  | { readonly manager: string; readonly state: 'standby'; readonly code?: ErrorCode }
  | {
      readonly manager: string;
      readonly state: 'unavailable';
      readonly code: ErrorCode;
      /** Reason as plain text. */
      readonly cause: string;
    };

/** Time that the other managers have left to answer after the active one has answered. */
const GRACE_MS = 500;
/** If no manager has answered as the active one after this time, the standbys are queried despite the cache. */
const ACTIVE_TIMEOUT_MS = 1000;
/** Slightly less than a minute, so that with a scrape interval of 15 s, every fourth scrape queries the standbys. */
const STANDBY_MAX_AGE_MS = 55_000;

/**
 * Reads the metrics of all managers. Standbys are only queried once a minute while the active manager answers, because
 * a standby's empty response is as expensive for Ceph as the active manager's full one.
 */
export class Managers {
  readonly #managers: readonly WebUrl[];
  readonly #fetchText: FetchText;
  readonly #standbyCache = new Map<WebUrl, { readonly answer: ManagerAnswer; readonly expiresAtMs: number }>();

  constructor(managers: readonly WebUrl[], fetchText: FetchText) {
    this.#managers = managers;
    this.#fetchText = fetchText;
  }

  /**
   * Returns the results in the order of the managers. Never rejects.
   * @param refreshStandbys whether to query the standbys even if their responses are cached
   */
  async read(signal: AbortSignal, nowMs: number, refreshStandbys: boolean): Promise<readonly ManagerAnswer[]> {
    const cached = new Map<WebUrl, ManagerAnswer>();
    for (const [manager, { answer, expiresAtMs }] of this.#standbyCache)
      if (!refreshStandbys && nowMs < expiresAtMs) cached.set(manager, answer);
    const answers = await this.#query(signal, cached);
    for (const [index, manager] of this.#managers.entries()) {
      const answer = answers[index];
      if (answer?.state !== 'standby') this.#standbyCache.delete(manager);
      else if (cached.get(manager) !== answer)
        this.#standbyCache.set(manager, { answer, expiresAtMs: nowMs + STANDBY_MAX_AGE_MS });
    }
    return answers;
  }

  /**
   * Queries all managers at once, because any of them can be the active one after a failover. Standbys with a cached
   * response are only queried if no other manager is active.
   */
  async #query(signal: AbortSignal, cached: ReadonlyMap<WebUrl, ManagerAnswer>): Promise<readonly ManagerAnswer[]> {
    const graceController = new AbortController();
    const deadline = AbortSignal.any([signal, graceController.signal]);
    setMaxListeners(0, deadline);
    let timer: NodeJS.Timeout | undefined;
    const request = async (manager: WebUrl) => {
      const answer = await readManager(manager, this.#fetchText, deadline);
      if (answer.state === 'active') timer ??= setTimeout(() => graceController.abort(graceTimeoutError()), GRACE_MS);
      return answer;
    };
    const requests = new Map(
      this.#managers.flatMap((manager) => (cached.has(manager) ? [] : [[manager, request(manager)] as const])),
    );
    const canUseCache = cached.size > 0 && (await hasActive([...requests.values()]));
    const answers = await Promise.all(
      this.#managers.map(
        (manager) => requests.get(manager) ?? (canUseCache ? cached.get(manager) : undefined) ?? request(manager),
      ),
    );
    clearTimeout(timer);
    return answers;
  }
}

/** Whether one of the managers answers as the active one within `ACTIVE_TIMEOUT_MS`. */
const hasActive = (answers: readonly Promise<ManagerAnswer>[]): Promise<boolean> =>
  new Promise((resolve) => {
    const checks = answers.map(async (answer) => {
      if ((await answer).state === 'active') resolve(true);
    });
    void Promise.race([Promise.all(checks), delay(ACTIVE_TIMEOUT_MS)]).then(() => resolve(false));
  });

const graceTimeoutError = (): SourceError => new SourceError('timeout', 'timed out after another manager had answered');

async function readManager(url: WebUrl, fetchText: FetchText, signal: AbortSignal): Promise<ManagerAnswer> {
  const manager = url.href;
  try {
    return { manager, ...classify(manager, await fetchText(url, signal)) };
  } catch (error) {
    return { manager, state: 'unavailable', code: codeOf(error), cause: explainFetchError(error) };
  }
}

/**
 * A standby returns 200 with an empty body, or redirects to the active manager if configured. An active manager that is
 * starting returns 503, or 200 with HTML, or refuses the connection. So the body must be checked as well.
 */
function classify(manager: string, response: HttpResponse) {
  const { body, headers, status } = response;
  const location = headers['location']?.toString();
  if (status >= 300 && status < 400 && location !== undefined && isOtherHost(manager, location))
    return { state: 'standby' } as const;
  requireOk(response, explainSlowCollection);
  if (body.length === 0) return { state: 'standby' } as const;
  if (!hasClusterMetrics(body)) throw notMetricsError(body, 'a Ceph cluster');
  if (body.at(-1) !== LINE_FEED) throw new SourceError('protocol', 'the response is truncated');
  return { state: 'active', body, clockOffsetSeconds: clockOffsetOf(response) } as const;
}

/** Redirects within a host, such as from http to https, do not lead to another manager. */
const isOtherHost = (manager: string, location: string): boolean =>
  new URL(location, manager).hostname !== new URL(manager).hostname;

const LINE_FEED = 10;

const hasClusterMetrics = (body: Buffer): boolean =>
  body.includes('\nceph_health_status ') || body.includes('\nceph_health_status{');
