import type { App } from '../../app.ts';
import { disk } from '../../archive/disk.ts';
import { wantsWeeklyReport } from '../../config/notify.ts';
import { delay } from '../../engine/clock.ts';
import { describeError } from '../../engine/errors.ts';
import { DAY_MS } from '../../engine/units.ts';
import type { Digest } from '../../report/digest.ts';
import { type Week, weekAt, weekBefore } from '../../report/weeks.ts';
import { describeSite } from '../configure/site.ts';
import { ACTIVE_DAYS, reportAnnotations } from './alert.ts';
import { withAlertmanager } from './alertmanager.ts';
import { SentWeeks } from './sent-weeks.ts';

const DUE_HOUR = 7;
/** Time for the first read of the targets. */
const START_DELAY_MS = 15_000;
const INTERVAL_MS = 60_000;

const dueAt = ({ toMs }: Week): number => new Date(toMs).setHours(DUE_HOUR);

/**
 * Alertmanager sends an alert once while it lasts, however often it is posted. A late one still gets a day, to outlast
 * quiet hours. Replicas must agree on the end: in a mesh, a copy that lasts longer than another is sent again.
 */
function activeTime(week: Week, postedAtMs: number) {
  const days = Math.max(ACTIVE_DAYS, Math.ceil((postedAtMs - dueAt(week)) / DAY_MS) + 1);
  return { startsAt: new Date(postedAtMs).toISOString(), endsAt: new Date(dueAt(week) + days * DAY_MS).toISOString() };
}

type Host = Pick<App, 'config' | 'log'> & { readonly evaluator: Pick<App['evaluator'], 'weeklyReport'> };

/** Posts the report of the last week to Alertmanager, if a receiver asks for it. */
export class ReportSender {
  readonly #app: Host;
  readonly #digestOf: (week: Week) => Digest | undefined;
  #sent: SentWeeks | undefined;

  /** @param digestOf returns undefined while there is nothing to report on */
  constructor(app: Host, digestOf: (week: Week) => Digest | undefined) {
    this.#app = app;
    this.#digestOf = (week) => {
      const digest = digestOf(week);
      // The report would lack the archive.
      if (disk.hang) throw disk.hang;
      return digest;
    };
  }

  /** Looks at the clock every minute, because it can step. */
  async run(signal: AbortSignal): Promise<void> {
    await delay(START_DELAY_MS, signal);
    while (!signal.aborted) {
      await this.sendIfDue(Date.now());
      await delay(INTERVAL_MS, signal);
    }
  }

  /** Never rejects. A failure is logged once, and is a finding until it ends. */
  async sendIfDue(nowMs: number): Promise<void> {
    const { evaluator, log } = this.#app;
    const status = evaluator.weeklyReport;
    if (status.isSentByOther) return;
    const reason = await this.#send(nowMs).then(() => undefined, describeError);
    if (reason && reason !== status.error) log.warn({ reason }, 'cannot send the weekly report');
    status.error = reason;
    status.failures.attempt('record the sent weekly report', () => this.#sent?.save());
  }

  async #send(nowMs: number): Promise<void> {
    const { config, log } = this.#app;
    const [stateFile, week] = [config.expectations.state_file, weekBefore(weekAt(nowMs))];
    if (!wantsWeeklyReport(config.notify) || nowMs < dueAt(week)) return;
    if (this.#sent?.stateFile !== stateFile) this.#sent = new SentWeeks(stateFile, log);
    const sent = this.#sent;
    const takenAtMs = sent.list.find((entry) => entry.week === week.id)?.atMs;
    if (takenAtMs !== undefined)
      return this.#followUp(sent, week, takenAtMs, nowMs).catch((error) =>
        log.debug({ reason: describeError(error) }, 'cannot check that Alertmanager still has the weekly report'),
      );
    const digest = this.#digestOf(week);
    if (!digest) return;
    await this.#postIfMissing(week, nowMs, () => digest);
    sent.list = [...sent.list, { week: week.id, atMs: nowMs }];
    log.info({ week: week.id }, 'Alertmanager has taken the weekly report');
  }

  async #followUp(sent: SentWeeks, week: Week, takenAtMs: number, nowMs: number): Promise<void> {
    // A restart of Alertmanager loses its alerts, also one that waits for a mail server or the end of quiet hours.
    if (nowMs < takenAtMs + DAY_MS) await this.#postIfMissing(week, takenAtMs, () => this.#digestOf(week));
    // A report from a clock that was ahead would be repeated until its end, and suppress the real one of that week.
    const early = sent.list.find((entry) => entry.week > week.id && entry.atMs > nowMs + DAY_MS);
    if (!early) return;
    const now = new Date(nowMs).toISOString();
    await withAlertmanager(this.#app.config, (api) =>
      api.post(early.week, { annotations: {}, startsAt: now, endsAt: now }),
    );
    sent.list = sent.list.filter((entry) => entry !== early);
  }

  #postIfMissing(week: Week, atMs: number, getDigest: () => Digest | undefined): Promise<void> {
    const { config } = this.#app;
    return withAlertmanager(config, async ({ has, post }) => {
      const digest = (await has(week.id)) ? undefined : getDigest();
      if (!digest) return;
      await post(week.id, {
        annotations: reportAnnotations(digest, week, describeSite(config).url),
        ...activeTime(week, atMs),
      });
      if (!(await has(week.id))) throw new Error('Alertmanager has dropped it: compare the clocks, and read its log');
    });
  }
}
