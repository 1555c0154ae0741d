import { expect } from 'vitest';
import { faultsByName } from '../../../src/checks/index.ts';
import { Page } from '../../support/labs/page.ts';

/** Follows the alerts and outages of one scrape through later ones, and keeps the last reason for the end of each. */
export class ClosingReasons {
  readonly #reasons = new Map<string, string>();

  constructor(metrics: string) {
    for (const { id } of [...listSeries(metrics, 'rackwatch_alert'), ...listSeries(metrics, 'rackwatch_outage_info')])
      this.#reasons.set(id, 'none');
  }

  add(metrics: string): this {
    for (const name of ['rackwatch_alert_ended_info', 'rackwatch_outage_info'])
      for (const { id, reason } of listSeries(metrics, name))
        if (reason && this.#reasons.has(id)) this.#reasons.set(id, reason);
    return this;
  }

  expectAll(reason: RegExp): void {
    expect(
      [...this.#reasons].filter(([, own]) => !reason.test(own)),
      `ends that are not ${reason}`,
    ).toEqual([]);
  }
}

function listSeries(metrics: string, name: string) {
  const { samples } = new Page(metrics.match(new RegExp(`^${name}\\{.*\\n`, 'gm'))?.join('') ?? '');
  return samples
    .filter(({ labels }) => faultsByName.get(labels['alert'] ?? '')?.alert.severity !== 'none')
    .map(({ labels: { away: _, end_reason: reason, explained_by: __, sources: ___, ...labels } }) => {
      const id = labels['outage'] ?? Object.values(labels).filter(Boolean).join(' ');
      return { id, reason };
    });
}
