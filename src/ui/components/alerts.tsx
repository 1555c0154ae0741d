import { faultsByName } from '../../checks/index.ts';
import type { ActiveAlert } from '../../model/watching/delivery.ts';
import type { Look } from '../../verdict/incidents/states/looks.ts';
import { repeatsFinding } from '../../verdict/text/caveats.ts';
import { usePage } from '../context.ts';
import { alertsUrl, linksOf } from '../urls.ts';
import { Card, Mark, Since } from './basics.tsx';
import { RunbookLink } from './findings.tsx';

const severities: readonly (string | undefined)[] = ['info', 'warning', 'critical'];
const severityLooks: readonly Look[] = ['info', 'degraded', 'broken'];
const rankOf = ({ labels }: ActiveAlert): number => Math.max(0, severities.indexOf(labels['severity']));

const MAX_ALERTS = 30;

/** The runbook that the alert names, if the user has published it, or else the one that rackwatch ships. */
function Runbook({ annotations, labels }: ActiveAlert) {
  const [name = '', url = ''] = [labels['alertname'], annotations['runbook_url']];
  if (/^https?:\/\//.test(url))
    return (
      <a class="button" href={url} rel="noreferrer" aria-label={`${name} runbook`}>
        Runbook
      </a>
    );
  return faultsByName.has(name) ? <RunbookLink of={{ check: name }} /> : null;
}

/** The firing alerts with these labels that have no card, the most severe first. Nothing is rendered if there are none. */
export function Alerts({ labels = {} }: { readonly labels?: Readonly<Record<string, string>> }) {
  const page = usePage();
  const { input } = page.result;
  const hasCard = (alert: ActiveAlert) => !alert.labels['rehearsal'] && repeatsFinding(alert, input);
  const alerts = (input.activeAlerts ?? [])
    .filter((alert) => alert.labels['severity'] !== 'none' && !hasCard(alert))
    .filter((alert) => Object.entries(labels).every(([label, value]) => alert.labels[label] === value))
    .toSorted((a, b) => rankOf(b) - rankOf(a) || b.startedAtMs - a.startedAtMs);
  if (alerts.length === 0) return null;
  const url = alertsUrl(labels['member'], linksOf(page));
  const aside = url && (
    <a href={url} rel="noreferrer">
      {alerts.length} in Alertmanager ↗
    </a>
  );
  return (
    <Card title="Alerts" id="alerts" aside={aside}>
      <ul class="rows">
        {alerts.slice(0, MAX_ALERTS).map((alert) => (
          <li>
            <Mark look={severityLooks[rankOf(alert)] ?? 'info'} />
            <div class="text">
              <b>{alert.labels['alertname'] ?? 'unnamed alert'}</b> {alert.annotations['summary']}{' '}
              {Number.isFinite(alert.startedAtMs) && <Since atMs={alert.startedAtMs} />}
            </div>
            <div class="actions">
              <Runbook {...alert} />
            </div>
          </li>
        ))}
      </ul>
    </Card>
  );
}
