import { sourcesOfAlert } from '../../checks/framework/alert-inputs.ts';
import { hasFindings } from '../../checks/framework/alert-series.ts';
import type { CheckInput } from '../../checks/framework/check.ts';
import { capitalized } from '../../checks/framework/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { plainText } from '../../engine/plain-text.ts';
import type { ActiveAlert } from '../../model/watching/delivery.ts';
import { describeUnreadLayers } from './headline.ts';
import type { NotVerifiedItem } from './not-verified/item.ts';

const MAX_SUMMARY_LENGTH = 160;

/** Whether an alert of rackwatch's rules only repeats a finding, later and for longer. */
export function repeatsFinding(
  { labels: { alertname = '', instance, outage } }: ActiveAlert,
  { setup }: CheckInput,
  notVerified: readonly NotVerifiedItem[],
): boolean {
  const fault = faultsByName.get(alertname);
  if (!fault) return false;
  if (outage) return true;
  const isOfOtherScrapeTarget = instance && !fault.alert.isPerReplica;
  if (!hasFindings(fault) || isOfOtherScrapeTarget) return false;
  // Prometheus can have an input that the check lacks, such as node_exporter.
  const isUnread = sourcesOfAlert(fault.alert).every((source) => setup?.absentSources.includes(source));
  return !isUnread && !notVerified.some(({ alerts }) => alerts.includes(alertname));
}

/** False for a rehearsal, and for somebody else's alert of the same name. */
function isOurFault({ labels: { alertname = '', component, rehearsal } }: ActiveAlert): boolean {
  const shippedComponent = faultsByName.get(alertname)?.alert.component;
  return shippedComponent !== undefined && !rehearsal && (component ?? shippedComponent) === shippedComponent;
}

/** Our warnings and critical alerts for which rackwatch cannot have a finding, the critical ones first. */
export function listUnjudgedAlerts(input: CheckInput, notVerified: readonly NotVerifiedItem[]): readonly ActiveAlert[] {
  const unjudged = (input.activeAlerts ?? []).filter(
    (alert) => isOurFault(alert) && !alert.labels['explained'] && !repeatsFinding(alert, input, notVerified),
  );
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
