import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { suggest } from '../config/messages.ts';
import { renderRules } from '../rules/render.ts';
import type { Rule } from '../rules/rule.ts';
import { formatLocalTime } from '../telemetry/local-time.ts';
import { ownLabel, REHEARSAL_CLUSTER } from './configure/additions.ts';
import { openMonitoringApi, tryLoadConfig } from './monitoring-api.ts';
import type { CliOptions } from './options.ts';
import { printable } from './printable.ts';
import { type Alert, Alertmanager } from './rehearse/alertmanager.ts';
import { createProofs, DELIVERY_TIMEOUT_MS, type Proof } from './rehearse/proof.ts';

const POLL_MS = 500;

/** Sends an alert and its recovery through Alertmanager; returns 1 unless each receiver has provably accepted both. */
export async function rehearse(options: CliOptions, name: string): Promise<number> {
  const alertmanager = new Alertmanager(openMonitoringApi('alertmanager', options, tryLoadConfig(options)));
  return sendAndResolve(alertmanager, options, name).finally(() => alertmanager.close());
}

async function sendAndResolve(alertmanager: Alertmanager, options: CliOptions, name: string): Promise<number> {
  const id = randomUUID();
  const alert = createAlert(findRule(name), options, id);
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

function findRule(name: string): Rule {
  const alerts = renderRules().filter(({ alert }) => alert !== undefined);
  const rule = alerts.find(({ alert }) => alert === name);
  if (rule) return rule;
  const names = alerts.map(({ alert = '' }) => alert);
  throw new Error(`there is no alert ${name}${suggest(name, names)}`);
}

/**
 * Copies the rule's static labels for routing. With the default `cluster`, the test alert neither inhibits real
 * alerts nor is grouped with them.
 */
function createAlert(
  rule: Rule,
  { cluster = REHEARSAL_CLUSTER, member }: CliOptions,
  id: string,
): Omit<Alert, 'endsAt'> {
  const { alert = '', annotations = {}, labels = {} } = rule;
  const ruleLabels = Object.entries(labels).filter(([, value]) => !value.includes('{{'));
  return {
    startsAt: new Date().toISOString(),
    labels: {
      ...Object.fromEntries(ruleLabels),
      ...(alert === 'Outage' && { severity: 'critical', outage: id }),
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
      ...Object.fromEntries(Object.entries(annotations).filter(([name]) => /^dashboard_/.test(name))),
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
