import { Page } from '../../support/labs/page.ts';
import { alerts } from '../shipped.ts';
import type { Outcome } from './outcomes.ts';

/** The firing alerts whose annotation `fault_period` would not find the start of a finding. */
export function findWrongStarts({ alerts: all, findings, recording }: Outcome): readonly string[] {
  const lines = recording.scrapes.at(-1)?.text.match(/^rackwatch_alert_last_seen.*\n/gm) ?? [];
  const periods = new Page(lines.join('')).samples.map(({ labels }) => labels);
  const wrong: string[] = [];
  for (const firing of all) {
    const rule = alerts.find(({ alert }) => alert === firing['alertname']);
    const names = rule?.annotations['fault_period']
      ?.match(/\w+(?==%q)/g)
      ?.filter((name) => name !== 'cluster' && name !== 'alert');
    if (!rule || !names || rule.alert === 'Outage') continue;
    const period = periods
      .filter(({ alert, rule_file }) => alert === rule.alert && `${rule_file}.yml` === rule.file)
      .find((labels) => names.every((name) => (labels[name] ?? '') === (firing[name] ?? '')));
    const minutes = findings.map(({ sinceMs }) => Math.floor(sinceMs / 60_000));
    const isRight = period && !period['until'] && minutes.includes(Date.parse(period['since'] ?? '') / 60_000);
    if (!isRight) wrong.push(JSON.stringify({ firing, period }));
  }
  return wrong;
}
