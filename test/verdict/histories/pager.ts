import { faultsByName } from '../../../src/checks/index.ts';
import { durationMsOf } from '../../../src/engine/units.ts';
import { timing } from '../../../src/model/timing.ts';
import type { Sample } from '../trace/trace.ts';

export interface Message {
  /** That of the outage, or the name and the instance of an alert. */
  readonly id: string;
  readonly text: string;
  /** Set in a closing message. */
  readonly reason?: string;
}

interface Series extends Message {
  readonly forMs: number;
  readonly keepMs: number;
  readonly isExplained: boolean;
  readonly hasEnded: boolean;
}

interface Alert {
  series: Series;
  activeMs: number;
  absentMs: number;
  hasNotified: boolean;
}

const idOf = ({ alert, member = '', name }: Sample['labels']): string => `${alert} ${name || member}`;

function readSeries({ family, labels }: Sample): Series | [] {
  const { action, affected, alert = '', end_reason = '', explained_by, outage = '', title, until } = labels;
  if (family === 'rackwatch_outage_info') {
    const text = `${title}. ${affected} ${action}`;
    const ending = { hasEnded: Boolean(until), reason: end_reason };
    return { id: outage, text, forMs: 0, keepMs: timing.rules.keepOutageFiring, isExplained: false, ...ending };
  }
  const { for: delay, severity } = faultsByName.get(alert)?.alert ?? {};
  if (family !== 'rackwatch_alert' || severity === 'none' || severity === 'info') return [];
  const delays = { forMs: durationMsOf(delay?.[0] ?? '0s'), keepMs: timing.rules.keepFindingFiring };
  return { id: idOf(labels), text: idOf(labels), ...delays, isExplained: Boolean(explained_by), hasEnded: false };
}

/** Turns scrapes into messages, as the rules and Alertmanager do. The stories in test/alerts/messages run the real rules. */
export class Pager {
  readonly #alerts = new Map<string, Alert>();
  readonly #endReasons = new Map<string, string>();

  /** The notifications that have not been closed, and whose faults rackwatch still reports. */
  get open(): readonly Message[] {
    return [...this.#alerts.values()].filter(({ hasNotified }) => hasNotified).map(({ series }) => series);
  }

  /** @returns the messages that this scrape sends */
  scrape(samples: readonly Sample[], elapsedMs: number): readonly Message[] {
    // The rules keep what fires until a new process has a rank.
    if (samples.some(({ family, value }) => family === 'rackwatch_replica_rank' && value === 0)) return [];
    for (const { family, labels } of samples)
      if (family === 'rackwatch_alert_ended_info') this.#endReasons.set(idOf(labels), labels['end_reason'] ?? '');
    const current = new Map(samples.flatMap(readSeries).map((series) => [series.id, series]));
    const closed = [...this.#alerts].flatMap(([id, alert]) => (current.has(id) ? [] : this.#miss(alert, elapsedMs)));
    return [...closed, ...[...current.values()].flatMap((series) => this.#see(series, elapsedMs))];
  }

  /** A restart is several failed scrapes. */
  dropPending(): void {
    for (const [id, { hasNotified }] of this.#alerts) if (!hasNotified) this.#alerts.delete(id);
  }

  #see(series: Series, elapsedMs: number): Message | [] {
    const { forMs, hasEnded, id, isExplained, text } = series;
    const alert = this.#alerts.get(id) ?? { series, activeMs: -elapsedMs, absentMs: 0, hasNotified: false };
    this.#alerts.set(id, alert);
    this.#endReasons.delete(id);
    Object.assign(alert, { series, absentMs: 0, activeMs: isExplained ? -elapsedMs : alert.activeMs + elapsedMs });
    if (alert.hasNotified || hasEnded || alert.activeMs < forMs) return [];
    alert.hasNotified = true;
    return { id, text };
  }

  #miss(alert: Alert, elapsedMs: number): Message | [] {
    const { id, keepMs, reason, text } = alert.series;
    alert.absentMs += elapsedMs;
    if (alert.hasNotified && alert.absentMs < keepMs) return [];
    this.#alerts.delete(id);
    return alert.hasNotified ? { id, text, reason: reason ?? this.#endReasons.get(id) ?? '' } : [];
  }
}
