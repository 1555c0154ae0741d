import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type FaultDefinition, hasAlert } from '../checks/framework/definition.ts';
import { faults } from '../checks/index.ts';
import { suggest } from '../config/messages.ts';
import { dashboardOf } from '../rules/dashboards.ts';
import { ownLabel } from '../rules/faults.ts';
import { formatLocalTime } from '../telemetry/local-time.ts';
import { REHEARSAL_CLUSTER } from './configure/additions.ts';
import { openAlertmanager, tryLoadConfig } from './monitoring-api.ts';
import type { CliOptions } from './options.ts';
import { printable } from './printable.ts';
import { type Alert, Alertmanager } from './rehearse/alertmanager.ts';
import { createProofs, DELIVERY_TIMEOUT_MS, type Proof } from './rehearse/proof.ts';

const POLL_MS = 500;

/** Sends an alert and its recovery through Alertmanager; returns 1 unless each receiver has provably accepted both. */
export async function rehearse(options: CliOptions, name: string): Promise<number> {
  const alertmanager = new Alertmanager(openAlertmanager(options, tryLoadConfig(options)));
  return sendAndResolve(alertmanager, options, name).finally(() => alertmanager.close());
}

async function sendAndResolve(alertmanager: Alertmanager, options: CliOptions, name: string): Promise<number> {
  const id = randomUUID();
  const alert = createAlert(findFault(name), options, id);
  const sendWithExpiryIn = (milliseconds: number) =>
    alertmanager.send({
      ...alert,
      annotations: { ...alert.annotations, last_seen_local: formatLocalTime(Date.now()) },
      endsAt: new Date(Date.now() + milliseconds).toISOString(),
    });
  const integrations = await alertmanager.integrations();
  const before = await alertmanager.read(id);
  // If this command is interrupted, the alert still expires.
  await sendWithExpiryIn(2 * DELIVERY_TIMEOUT_MS);
  const { isSuppressed, receivers } = await alertmanager.read(id);
  const routed = integrations.filter(({ receiver }) => receivers.includes(receiver));
  print(`${name}, marked as a rehearsal, is routed to ${receivers.join(', ')}`);
  if (isSuppressed) print('✗ silenced or inhibited: Alertmanager sends no notification');
  else if (routed.length === 0) print('✗ these receivers have no integration: Alertmanager sends no notification');
  const isAccepted =
    !isSuppressed &&
    routed.length > 0 &&
    (await awaitResults(alertmanager, id, createProofs(routed, integrations, before)));
  const beforeRecovery = await alertmanager.read(id);
  await sendWithExpiryIn(0);
  if (!isAccepted) return 1;
  const resolving = routed.filter(({ sendsResolved }) => sendsResolved);
  if (resolving.length === 0) return 0;
  print('Waiting for the recovery, which Alertmanager sends after group_interval (up to five minutes as shipped)');
  return (await awaitResults(alertmanager, id, createProofs(resolving, integrations, beforeRecovery))) ? 0 : 1;
}

function findFault(name: string): FaultDefinition {
  const alerts = faults.filter(hasAlert);
  const fault = alerts.find((candidate) => candidate.name === name);
  if (fault) return fault;
  const names = alerts.map((candidate) => candidate.name);
  throw new Error(`there is no alert ${name}${suggest(name, names)}`);
}

/**
 * Has the labels by which the alert is routed. With the default `cluster`, the test alert neither inhibits real
 * alerts nor is grouped with them.
 */
function createAlert(
  fault: FaultDefinition,
  { cluster = REHEARSAL_CLUSTER, member }: CliOptions,
  id: string,
): Omit<Alert, 'endsAt'> {
  const alert = fault.name;
  const { component, labels, severity } = fault.alert;
  const { panel, uid } = dashboardOf(fault);
  return {
    startsAt: new Date().toISOString(),
    labels: {
      severity,
      component,
      ...(labels?.maintenance && { maintenance: labels.maintenance }),
      ...(alert === 'Outage' && { outage: id }),
      ...ownLabel,
      alertname: alert,
      cluster,
      rehearsal: id,
      ...(member && { member }),
    },
    annotations: {
      summary: `Rehearsal of ${alert}${member ? ` (${member})` : ''}`,
      description: 'This is a test by `rackwatch rehearse`. Nothing is wrong.',
      runbook_url: `/runbooks/${alert}.md`,
      dashboard_url: `/d/${uid}`,
      ...(panel && { dashboard_panel: panel }),
    },
  };
}

/** Waits for the result of each counter, and prints it. @returns whether all are proved */
async function awaitResults(alertmanager: Alertmanager, id: string, waiting: readonly Proof[]): Promise<boolean> {
  const start = performance.now();
  const pending = new Set(waiting);
  let areProved = true;
  while (pending.size > 0) {
    await sleep(POLL_MS);
    const elapsedMs = performance.now() - start;
    const reading = await alertmanager.read(id);
    for (const proof of pending) {
      const { mark, text } = proof.judge(reading, elapsedMs) ?? {};
      if (mark === undefined) continue;
      print(`${mark} ${proof.name} ${text}`);
      if (mark === '–') continue;
      pending.delete(proof);
      areProved &&= mark === '✓';
    }
  }
  return areProved;
}

const print = (line: string) => process.stdout.write(`${printable(line)}\n`);
