import { expect } from 'vitest';
import { Page } from '../../support/labs/page.ts';

/** Follows the firing alerts of one scrape through later ones, and keeps the last reason for the end of each. */
export class ClosingReasons {
  /** By the id of the alert. */
  readonly #ends = new Map<string, { readonly alert: string; reason: string }>();

  constructor(metrics: string) {
    const texts = listLabels(metrics, TEXT);
    for (const { alert_id = '', ...labels } of listLabels(metrics, 'rackwatch_alert_firing_timestamp_seconds')) {
      const hasEnded = texts.some((text) => text['alert_id'] === alert_id && text['last_seen']);
      if (hasEnded || labels['alertname'] === 'MemberInMaintenance') continue;
      this.#ends.set(alert_id, { alert: JSON.stringify(labels), reason: 'none' });
    }
  }

  add(metrics: string): this {
    for (const { alert_id = '', end_reason } of listLabels(metrics, TEXT)) {
      const end = this.#ends.get(alert_id);
      if (end && end_reason) end.reason = end_reason;
    }
    return this;
  }

  expectAll(expected: RegExp): void {
    const others = [...this.#ends.values()].filter(({ reason }) => !expected.test(reason));
    expect(others, `ends that are not ${expected}`).toEqual([]);
  }
}

const TEXT = 'rackwatch_alert_text_local_seconds';

const listLabels = (metrics: string, name: string) =>
  new Page(metrics.match(new RegExp(`^${name}\\{.*\\n`, 'gm'))?.join('') ?? '').samples.map(({ labels }) => labels);
