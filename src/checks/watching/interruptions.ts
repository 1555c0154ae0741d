import { thingOf } from '../../model/things.ts';
import type { Delivery } from '../../model/watching/delivery.ts';
import type { CheckContext } from '../framework/check.ts';
import { defineFault } from '../framework/definition.ts';
import { actionWithHint, type Fault } from '../framework/finding.ts';
import { awaitedIf } from '../framework/missing-input.ts';

const faultOf = (name: string, problem: string, advice: Pick<Fault, 'action' | 'hint'>): Fault => ({
  state: 'degraded',
  thing: thingOf('program', name.toLowerCase()),
  name,
  text: `${problem}, so alerts reach nobody`,
  ...advice,
});

export const notScraped = faultOf(
  'Prometheus',
  'Prometheus does not scrape rackwatch',
  actionWithHint(
    'For notifications, start Prometheus and check its page of targets. rackwatch configure shows how to set it up',
  ),
);

const silent = faultOf(
  'Alertmanager',
  'Alertmanager does not answer',
  actionWithHint('For notifications, start Alertmanager, or correct links.alertmanager'),
);

const silentWithPeers: Fault = {
  ...silent,
  text: 'Alertmanager does not answer, so alerts depend on its peers',
  ...actionWithHint('Start Alertmanager. rackwatch does not check whether its peers deliver'),
};

const noRules = faultOf('Alertmanager', 'Alertmanager does not get the alerts of rackwatch', {
  hint: 'It lacks the alert Watchdog. For notifications, check rule_files and alerting in prometheus.yml',
});

const noReceiver: Fault = {
  ...noRules,
  text: 'Alertmanager cannot reach any receiver of critical alerts',
  hint: 'Its log shows why the notifications fail',
};

function judgeAlertmanager(delivery: Delivery, { activeAlerts = [] }: CheckContext): Fault | undefined {
  const { alertmanager, hasPeers, reason } = delivery;
  if (alertmanager === 'silent') return { ...(hasPeers ? silentWithPeers : silent), details: reason ? [reason] : [] };
  if (alertmanager !== 'no-watchdog') return undefined;
  // Watchdog stops firing on purpose while all receivers of critical alerts fail.
  const areFailing = activeAlerts.some(({ labels }) => labels['alertname'] === 'AlertmanagerNotificationsFailing');
  return areFailing ? noReceiver : noRules;
}

function findInterruptions(context: CheckContext): readonly Fault[] {
  const { delivery } = context;
  if (!delivery) return [];
  const alertmanagerFault = judgeAlertmanager(delivery, context);
  if (delivery.scrapes !== 'missing') return alertmanagerFault ? [alertmanagerFault] : [];
  // Without Prometheus, Watchdog is missing too.
  const isSilent = delivery.alertmanager === 'silent' && delivery.reason;
  return alertmanagerFault && isSilent ? [notScraped, alertmanagerFault] : [notScraped];
}

/** Keeps the finding while delivery is `waiting`, because restarting one of the programs doesn't prove a repair. */
const untilProved = awaitedIf(({ text }, { delivery }) => {
  if (text === notScraped.text) return delivery?.scrapes === 'waiting';
  return delivery?.alertmanager === 'waiting' && (delivery.scrapes !== 'missing' || delivery.reason !== undefined);
});

export const alertingInterrupted = defineFault({
  name: 'AlertingInterrupted',
  action: 'Repair NAME, so that notifications arrive',
  check: { part: 'watching', find: findInterruptions, lacksInput: untilProved },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    // It arrives after the repair, or through a second Alertmanager. If the scrapes stop, rackwatch posts it itself.
    severity: 'warning',
    for: ['10m', 'longer than an upgrade of Prometheus or Alertmanager'],
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});
