import { sourcesOfAlert } from '../../checks/framework/alert-inputs.ts';
import type { CheckInput } from '../../checks/framework/check.ts';
import { capitalized } from '../../checks/framework/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { plainText } from '../../engine/plain-text.ts';
import type { ActiveAlert } from '../../model/watching/delivery.ts';
import { describeUnreadLayers } from './headline.ts';

const MAX_SUMMARY_LENGTH = 160;

/** Whether an alert only repeats a finding of this process, later and for longer. */
export function repeatsFinding(
  { labels: { alertname = '', alert_id, outage } }: ActiveAlert,
  { setup }: CheckInput,
): boolean {
  const fault = faultsByName.get(alertname);
  // rackwatch posts AlertingInterrupted itself, without an id.
  if (!fault || !(alert_id || alertname === 'AlertingInterrupted')) return false;
  // Another process may read the sources that this one lacks.
  return outage !== undefined || !sourcesOfAlert(fault.alert).every((source) => setup?.absentSources.includes(source));
}

/** False for a rehearsal, and for somebody else's alert of the same name. */
function isOurFault({ labels: { alertname = '', component, rehearsal } }: ActiveAlert): boolean {
  const shippedComponent = faultsByName.get(alertname)?.alert.component;
  return shippedComponent !== undefined && !rehearsal && (component ?? shippedComponent) === shippedComponent;
}

/** Our warnings and critical alerts for which rackwatch cannot have a finding, the critical ones first. */
export function listUnjudgedAlerts(input: CheckInput): readonly ActiveAlert[] {
  const unjudged = (input.activeAlerts ?? []).filter((alert) => isOurFault(alert) && !repeatsFinding(alert, input));
  return ['critical', 'warning'].flatMap((severity) =>
    unjudged.filter(({ labels }) => labels['severity'] === severity),
  );
}

/** The headline if no finding affects the state. @param losses clauses about what is down nevertheless */
export function describeWithoutFaults(
  { delivery, layers, limits }: CheckInput,
  alerts: readonly ActiveAlert[],
  losses: readonly (string | undefined)[],
): string {
  const caveats: string[] = [];
  const unread = describeUnreadLayers(layers);
  if (unread) caveats.push(unread);
  const scrapes = limits.isOff('AlertingInterrupted') ? undefined : delivery?.scrapes;
  if (scrapes === 'waiting') caveats.push('notifications need Prometheus, which has not scraped rackwatch yet');
  if (scrapes === 'unknown') caveats.push('no notification can arrive unless rackwatch runs and Prometheus scrapes it');
  const problems = [...losses, describeAlerts(alerts)].filter(Boolean);
  if (problems.length > 0) return `${capitalized([...problems, ...caveats].join('; '))}.`;
  return caveats.length === 0 ? 'All is well.' : `No fault was found, but ${caveats.join(', and ')}.`;
}

function describeAlerts(alerts: readonly ActiveAlert[]): string | undefined {
  const [first] = alerts;
  if (!first) return undefined;
  const { alertname = '' } = first.labels;
  const summary = plainText(first.annotations['summary'] || alertname, MAX_SUMMARY_LENGTH).replace(/\.$/, '');
  const more = alerts.length > 1 ? ` (and ${alerts.length - 1} more)` : '';
  return `an alert is firing: ${summary}${more}`;
}
