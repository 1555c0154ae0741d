import { loadLinkOptions } from '../../config/monitoring-access.ts';
import { wantsWeeklyReport } from '../../config/notify.ts';
import type { Config } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import type { FaultName } from '../../engine/fault-names.ts';
import { JsonApi } from '../../protocols/prometheus/api.ts';
import type { Incident } from '../../verdict/incidents/incidents.ts';
import { integrationOf, listReceivers } from '../configure/receivers.ts';
import { withAlertmanager } from '../weekly/alertmanager.ts';
import type { Report } from './report.ts';

const TIMEOUT_MS = 5000;
const REMEDY = 'Alertmanager 0.27 or newer with --enable-feature=receiver-name-in-metrics';

/** Undefined if Alertmanager is not known or does not answer. */
async function countsPerReceiver(config: Config): Promise<boolean | undefined> {
  const { links } = config;
  if (!links.alertmanager) return undefined;
  const api = new JsonApi({ url: links.alertmanager, ...loadLinkOptions(config, 'alertmanager') });
  const metrics = await api.getText('/metrics', AbortSignal.timeout(TIMEOUT_MS)).finally(() => api.close());
  return /^alertmanager_notifications_total\{.*/m.exec(metrics)?.[0].includes('receiver_name=');
}

/** Warns if the success of one receiver can hide the failure of another. */
export async function findDeliveryGaps(config: Config): Promise<readonly string[]> {
  const isPerReceiver = await countsPerReceiver(config).catch(() => undefined);
  if (isPerReceiver) return [];
  const receivers = listReceivers(config.notify);
  const shared = [...new Set(receivers.map(({ kind }) => integrationOf(kind)))]
    .map((type) => receivers.filter(({ kind }) => integrationOf(kind) === type).map(({ name }) => name))
    .filter((names) => names.length > 1)
    .map((names) => names.join(' and '))
    .join('; ');
  const gap = `the success of one receiver can hide the failure of another${shared && ` (${shared})`}`;
  if (isPerReceiver === false) return [`Alertmanager only counts per integration, so ${gap}: use ${REMEDY}`];
  return shared ? [`without ${REMEDY}, ${gap}; doctor checks this if links.alertmanager answers`] : [];
}

/** Sends nothing. */
export async function findReportProblems(config: Config): Promise<readonly string[]> {
  if (!wantsWeeklyReport(config.notify)) return [];
  return withAlertmanager(config).then(
    () => [],
    (error) => [`the weekly report would not arrive: ${describeError(error)}`],
  );
}

export const listDeliveryFaults = (incidents: readonly Incident[], name: FaultName): Report['notifications'] =>
  incidents
    .flatMap(({ findings }) => findings)
    .filter(({ check }) => check === name)
    .map(({ details = [], hint = '', text }) => ({ problem: [text, ...details].join(': '), remedy: hint }));
