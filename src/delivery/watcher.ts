import type { Logger } from 'pino';
import type { Config } from '../config/schema.ts';
import { cleanTexts } from '../engine/clean-text.ts';
import { type Clock, type MonotonicMs, waitAtMost } from '../engine/clock.ts';
import type { Memory } from '../engine/memory.ts';
import type { ActiveAlert, Delivery, RunningFiles } from '../model/watching/delivery.ts';
import { ALERTMANAGER, AlertmanagerLink, type Reading } from './alertmanager.ts';

/** The rules support scrape intervals of up to two minutes. */
export const MAX_SCRAPE_GAP_MS = 135_000;

/** How long a failure must last. Prometheus repeats its alerts to a restarted Alertmanager within two minutes. */
const delaysMs: Partial<Record<Delivery['alertmanager'], number>> = { silent: 30_000, 'no-watchdog': 150_000 };

/** An Alertmanager that hangs must not hold up a reload for longer. */
const MAX_REFRESH_WAIT_MS = 3000;

type Answer = Reading & { readonly link: AlertmanagerLink };

/** Never rejects. @param link our Alertmanager, if it answers */
export type CompareFiles = (config: Config, link: AlertmanagerLink | undefined) => Promise<RunningFiles>;

/** Follows whether Prometheus scrapes this process, and whether its alerts reach Alertmanager. */
export class DeliveryWatcher {
  readonly #getConfig: () => Config;
  readonly #clock: Clock;
  readonly #log: Logger;
  readonly #getMemory: () => Memory;
  readonly #compareFiles: CompareFiles | undefined;
  #files: RunningFiles | undefined;
  #finished: Promise<void> = Promise.resolve();
  #queued: Promise<void> | undefined;
  #links: readonly AlertmanagerLink[] = [];
  #settings = '';
  #last: Answer | undefined;
  #failingSince: MonotonicMs | undefined;
  #alertmanager: Delivery['alertmanager'] = 'waiting';
  #alerts: readonly ActiveAlert[] = [];
  #startedAt: MonotonicMs | undefined;
  #requestedAt = Number.NEGATIVE_INFINITY;
  #scrapedAt: MonotonicMs | undefined;
  #scrapesOfService: Delivery['scrapes'] | undefined;

  constructor(
    getConfig: () => Config,
    clock: Clock,
    log: Logger,
    getMemory: () => Memory,
    compareFiles?: CompareFiles,
  ) {
    this.#compareFiles = compareFiles;
    this.#getMemory = getMemory;
    this.#log = log;
    this.#getConfig = getConfig;
    this.#clock = clock;
  }

  /** Undefined if nobody expects notifications, and in commands that never call `read`. */
  get state(): Delivery | undefined {
    const isExpected = this.#getConfig().notify.length > 0 || this.#links.some((link) => link.hasSeenWatchdog);
    if (!isExpected || this.#startedAt === undefined) return undefined;
    const { hasPeers, reason } = this.#last ?? {};
    return { scrapes: this.#scrapes, alertmanager: this.#alertmanager, reason, hasPeers };
  }

  /** Undefined before the first comparison. */
  get files(): RunningFiles | undefined {
    return this.#files;
  }

  get alerts(): readonly ActiveAlert[] {
    return this.#alerts;
  }

  /** Our Alertmanager, if it has answered the last read. */
  get link(): AlertmanagerLink | undefined {
    return this.#last?.alerts && this.#last.link;
  }

  get unscrapedMs(): number {
    const now = this.#clock.monotonic();
    return now - (this.#scrapedAt ?? this.#startedAt ?? now);
  }

  get isScraped(): boolean {
    return this.#scrapedAt !== undefined && this.unscrapedMs <= MAX_SCRAPE_GAP_MS;
  }

  get #scrapes(): Delivery['scrapes'] {
    if (this.#scrapesOfService) return this.#scrapesOfService;
    if (this.unscrapedMs > MAX_SCRAPE_GAP_MS) return 'missing';
    return this.#scrapedAt === undefined ? 'waiting' : 'works';
  }

  /** Another client than Prometheus only counts if it returns, so that one test with curl ends no outage. */
  recordScrape(isFromPrometheus: boolean): void {
    const now = this.#clock.monotonic();
    if (isFromPrometheus || now - this.#requestedAt <= MAX_SCRAPE_GAP_MS) this.#scrapedAt = now;
    this.#requestedAt = now;
  }

  /** Never rejects. Calls during a read share one read after it, so that a slow one cannot overwrite a newer result. */
  read(): Promise<void> {
    this.#startedAt ??= this.#clock.monotonic();
    this.#queued ??= this.#finished.then(() => {
      this.#queued = undefined;
      this.#finished = this.#read();
      return this.#finished;
    });
    return this.#queued;
  }

  /** Reads ahead of the next interval. Does nothing in commands that never call `read`. */
  async refresh(): Promise<void> {
    if (this.#startedAt !== undefined) await waitAtMost(this.read(), MAX_REFRESH_WAIT_MS);
  }

  async #read(): Promise<void> {
    this.#followConfig();
    const reading = await this.#readBest();
    if (reading) this.#take(reading);
    this.#files = await this.#compareFiles?.(this.#getConfig(), this.link);
  }

  #take(reading: Answer): void {
    const now = this.#clock.monotonic();
    const { alertmanager, alerts, link, reason } = reading;
    if (link.isOurs && !alerts && reason !== this.#last?.reason)
      this.#log.warn({ reason }, 'query to Alertmanager failed');
    // A Prometheus that has just returned needs time to send Watchdog.
    const lacksPrometheus = alertmanager === 'no-watchdog' && this.#scrapes === 'missing';
    const delayMs = delaysMs[alertmanager] ?? 0;
    this.#failingSince = delayMs === 0 || lacksPrometheus ? undefined : (this.#failingSince ?? now);
    this.#alertmanager = now - (this.#failingSince ?? now) >= delayMs ? alertmanager : 'waiting';
    this.#last = reading;
    this.#alerts = cleanTexts(alerts) ?? (this.#alertmanager === 'waiting' ? this.#alerts : []);
  }

  /** For a command, which is not scraped and cannot wait. @param service the state of the running rackwatch */
  async readOnce(service: Delivery | undefined): Promise<void> {
    this.#scrapesOfService = service?.scrapes ?? 'unknown';
    await this.read();
    const own = this.#last?.alertmanager ?? 'unknown';
    const mayArrive =
      own === 'no-watchdog' && (service?.alertmanager === 'waiting' || service?.alertmanager === 'works');
    // Without access to the state file, only the service knows that the local Alertmanager was ours.
    const wasOurs = own === 'unknown' && service?.alertmanager === 'silent';
    this.#alertmanager = mayArrive ? 'waiting' : wasOurs ? 'silent' : own;
    if (wasOurs && this.#last) this.#last = { ...this.#last, reason: service.reason };
    if (service?.hasPeers && this.#last) this.#last = { ...this.#last, hasPeers: true };
  }

  /** `links.alertmanager` can be a reverse proxy of the local one, which only browsers can use. */
  async #readBest(): Promise<Answer | undefined> {
    let first: Answer | undefined;
    for (const link of this.#links) {
      const reading = { ...(await link.read()), link };
      if (reading.alerts) return reading;
      if (!first || (first.alertmanager === 'unknown' && reading.alertmanager === 'silent')) first = reading;
    }
    return first;
  }

  #followConfig(): void {
    const { links, notify } = this.#getConfig();
    const settings = JSON.stringify([links.alertmanager?.href, links.cluster, notify.length > 0]);
    if (settings === this.#settings) return;
    this.#settings = settings;
    const memory = this.#getMemory();
    if (memory.get(ALERTMANAGER).get('settings') !== settings) memory.set(ALERTMANAGER, [['settings', settings]]);
    const candidates: AlertmanagerLink[] = [];
    if (links.alertmanager) candidates.push(new AlertmanagerLink(this.#getConfig, true, memory));
    if (notify.length > 0) candidates.push(new AlertmanagerLink(this.#getConfig, false, memory));
    this.#links = candidates;
    this.#last = undefined;
    this.#failingSince = undefined;
    this.#alertmanager = 'waiting';
    this.#alerts = [];
  }
}
