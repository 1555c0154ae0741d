import type { App } from '../app.ts';
import { affectsState, type FindingId } from '../checks/framework/finding.ts';
import { createLimits } from '../checks/framework/limits.ts';
import { alertingInterrupted, notScraped } from '../checks/watching/interruptions.ts';
import type { AlertmanagerLink } from '../delivery/alertmanager.ts';
import { MAX_SCRAPE_GAP_MS } from '../delivery/watcher.ts';
import { delay } from '../engine/clock.ts';
import { describeError } from '../engine/errors.ts';
import { ownLabel } from '../rules/faults.ts';
import { formatEndReason } from '../telemetry/end-reason.ts';
import { formatLocalTime } from '../telemetry/local-time.ts';
import type { EndReason } from '../verdict/end-reasons.ts';
import { findingsOf } from '../verdict/incidents/verdict.ts';
import { describeSite, type Site } from './configure/site.ts';

const INTERVAL_MS = 20_000;

/** Long enough that a restart of rackwatch does not resolve the warning. */
const LIFETIME_MS = 900_000;

const { alert, name } = alertingInterrupted;

const isAboutScrapes = ({ check, thing }: FindingId): boolean => check === name && thing === notScraped.thing.id;

/** Reads Alertmanager, and posts the warning about missing scrapes, until `signal` aborts. Never rejects. */
export async function watchDelivery(app: App, signal: AbortSignal): Promise<void> {
  const warning = new ScrapeWarning(app);
  while (!signal.aborted) {
    await app.delivery.read();
    if (!signal.aborted) await warning.update(Date.now());
    await delay(INTERVAL_MS, signal);
  }
}

/** The one alert that Prometheus cannot send. Alertmanager notifies once, however often it is posted. */
export class ScrapeWarning {
  readonly #app: App;
  #posted: { readonly sinceMs: number; readonly site: Site } | undefined;
  #hasTakenOver = false;
  #error: string | undefined;

  constructor(app: App) {
    this.#app = app;
  }

  /** Never rejects. A failure is logged once. */
  async update(nowMs: number): Promise<void> {
    const reason = await this.#post(nowMs).then(() => undefined, describeError);
    if (reason && reason !== this.#error)
      this.#app.log.warn({ reason }, 'cannot post the warning about missing scrapes');
    this.#error = reason;
  }

  async #post(nowMs: number): Promise<void> {
    const { config, delivery } = this.#app;
    const { link, state } = delivery;
    if (!link || !state || state.scrapes === 'waiting') return;
    if (!this.#hasTakenOver) await this.#takeOver(link);
    const delayMs = createLimits(config.limits).delayMsOf(name);
    const outageMs = state.scrapes === 'missing' ? this.#measureOutage() : undefined;
    const isDue = outageMs !== undefined && (outageMs >= delayMs || this.#posted !== undefined);
    if (isDue) this.#posted ??= { sinceMs: nowMs - outageMs, site: describeSite(config) };
    if (!this.#posted) return;
    const { sinceMs, site } = this.#posted;
    const warning = describeWarning(site, sinceMs, nowMs);
    await link.post({
      ...warning,
      annotations: { ...warning.annotations, end_reason: isDue ? '' : formatEndReason(this.#explainEnd()) },
      startsAt: new Date(Math.min(sinceMs, nowMs)).toISOString(),
      endsAt: new Date(isDue ? nowMs + LIFETIME_MS : nowMs).toISOString(),
    });
    if (!isDue) this.#posted = undefined;
  }

  /** Continues the warning of the process before a restart. Only once, because a replica can post it too. */
  async #takeOver(link: AlertmanagerLink): Promise<void> {
    const site = describeSite(this.#app.config);
    const earlier = (await link.find(name)).find(
      ({ labels }) => labels['cluster'] === site.cluster && labels['name'] === notScraped.name,
    );
    this.#posted = earlier && { sinceMs: earlier.startedAtMs, site };
    this.#hasTakenOver = true;
  }

  #explainEnd(): EndReason | undefined {
    if (this.#app.delivery.state?.scrapes === 'works') return { reason: 'repaired' };
    const untilMs = findingsOf(this.#app.verdict()).find(isAboutScrapes)?.acceptedUntilMs;
    return untilMs === undefined ? undefined : { reason: 'accepted', untilMs };
  }

  /** The finding keeps its start across a restart. Undefined if it is accepted or switched off. */
  #measureOutage(): number | undefined {
    const verdict = this.#app.verdict();
    const finding = findingsOf(verdict).find((one) => isAboutScrapes(one) && affectsState(one));
    if (!finding) return undefined;
    return Math.max(this.#app.delivery.unscrapedMs, (verdict.atMs ?? 0) - finding.sinceMs + MAX_SCRAPE_GAP_MS);
  }
}

/** The labels are the same in each replica. */
const describeWarning = ({ cluster, url }: Site, sinceMs: number, nowMs: number) => ({
  labels: {
    ...ownLabel,
    alertname: name,
    severity: alert.severity,
    component: alert.component,
    cluster,
    name: notScraped.name,
  },
  annotations: {
    summary: 'Prometheus does not scrape rackwatch',
    description:
      'You get no message about other faults until this is repaired. Check that Prometheus runs, and then its page of targets.',
    runbook_url: `${url}/runbooks/${name}.md`,
    dashboard_url: `${url}/`,
    fault_period: `${formatLocalTime(sinceMs)}/${formatLocalTime(nowMs)}`,
    last_seen_local: formatLocalTime(nowMs),
  },
  generatorURL: `${url}/monitoring`,
});
