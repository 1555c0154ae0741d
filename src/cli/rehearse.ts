import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { suggest } from '../config/messages.ts';
import { describeError } from '../engine/errors.ts';
import { renderRules } from '../rules/render.ts';
import type { Rule } from '../rules/rule.ts';
import type { CliOptions } from './options.ts';
import { splitUrlCredentials } from './server-url.ts';

/** Longer than the shipped `group_interval`, after which Alertmanager sends the recovery. */
const DELIVERY_TIMEOUT_MS = 6 * 60_000;
const POLL_MS = 500;

/** Sends an alert and its recovery through Alertmanager; returns 1 if a receiver did not accept both. */
export async function rehearse(options: CliOptions, name: string): Promise<number> {
  const alertmanager = new Alertmanager(options.alertmanager ?? 'http://127.0.0.1:9093');
  const id = randomUUID();
  const alert = createAlert(findRule(name), options, id);
  const expiryIn = (milliseconds: number) => new Date(Date.now() + milliseconds).toISOString();
  const integrations = await alertmanager.integrations();
  const countsBefore = await countRequests(alertmanager, integrations);
  // If this command is interrupted, the alert still expires.
  await alertmanager.send({ ...alert, endsAt: expiryIn(2 * DELIVERY_TIMEOUT_MS) });
  const activeAlert = await alertmanager.find('rehearsal', id);
  const receivers = activeAlert?.receivers.map((receiver) => receiver.name) ?? [];
  const routedIntegrations = integrations.filter(({ receiver }) => receivers.includes(receiver));
  print(`${name}, marked as a rehearsal, is routed to ${receivers.join(', ')}`);
  const isSuppressed = activeAlert?.status.state === 'suppressed';
  if (isSuppressed) print('✗ silenced or inhibited: Alertmanager sends no notification');
  else if (routedIntegrations.length === 0)
    print('✗ these receivers have no integration: Alertmanager sends no notification');
  const isAccepted =
    !isSuppressed &&
    routedIntegrations.length > 0 &&
    (await waitUntilAccepted(alertmanager, routedIntegrations, countsBefore));
  const countsBeforeRecovery = await countRequests(alertmanager, integrations);
  await alertmanager.send({ ...alert, endsAt: expiryIn(0) });
  if (!isAccepted) return 1;
  const recoveryIntegrations = routedIntegrations.filter((integration) => integration.sendsResolved);
  if (recoveryIntegrations.length === 0) return 0;
  print('Waiting for the recovery, which Alertmanager sends after group_interval (five minutes as shipped)');
  return (await waitUntilAccepted(alertmanager, recoveryIntegrations, countsBeforeRecovery)) ? 0 : 1;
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
function createAlert(rule: Rule, { cluster = 'rehearsal', member }: CliOptions, id: string): Omit<Alert, 'endsAt'> {
  const { alert = '', annotations = {}, labels = {} } = rule;
  const ruleLabels = Object.entries(labels).filter(([, value]) => !value.includes('{{'));
  return {
    labels: { ...Object.fromEntries(ruleLabels), alertname: alert, cluster, rehearsal: id, ...(member && { member }) },
    annotations: {
      summary: `Rehearsal of ${alert}${member ? ` (${member})` : ''}`,
      description: 'This is a test by `rackwatch rehearse`. Nothing is wrong.',
      ...Object.fromEntries(Object.entries(annotations).filter(([name]) => /^(runbook|dashboard)_/.test(name))),
    },
  };
}

type CountsByType = ReadonlyMap<string, RequestCounts>;

async function countRequests(alertmanager: Alertmanager, integrations: readonly Integration[]): Promise<CountsByType> {
  const types = [...new Set(integrations.map(({ type }) => type))];
  return new Map(await Promise.all(types.map(async (type) => [type, await alertmanager.requests(type)] as const)));
}

const noRequests: RequestCounts = { accepted: 0, failed: 0 };

/** Waits until all integrations have accepted a notification. Alertmanager only counts per integration type. */
async function waitUntilAccepted(
  alertmanager: Alertmanager,
  integrations: readonly Integration[],
  countsBefore: CountsByType,
): Promise<boolean> {
  const start = performance.now();
  const pendingTypes = new Set(integrations.map(({ type }) => type));
  const failingTypes = new Set<string>();
  const receiversOf = (type: string) =>
    integrations.filter((integration) => integration.type === type).map(({ receiver }) => receiver);
  const report = (mark: string, type: string, result: string) => {
    const seconds = Math.round((performance.now() - start) / 1000);
    print(`${mark} ${receiversOf(type).join(', ')}: ${type} ${result} after ${seconds} s`);
  };
  while (pendingTypes.size > 0 && performance.now() - start < DELIVERY_TIMEOUT_MS) {
    const counts = await countRequests(alertmanager, integrations);
    for (const type of pendingTypes) {
      const { accepted, failed } = counts.get(type) ?? noRequests;
      const baseline = countsBefore.get(type) ?? noRequests;
      if (accepted >= baseline.accepted + receiversOf(type).length) {
        pendingTypes.delete(type);
        report('✓', type, 'accepted');
      } else if (failed > baseline.failed && !failingTypes.has(type)) {
        failingTypes.add(type);
        report('–', type, 'failed (Alertmanager logs the reason and retries)');
      }
    }
    await sleep(POLL_MS);
  }
  for (const type of pendingTypes) report('✗', type, 'not accepted');
  return pendingTypes.size === 0;
}

const print = (line: string) => process.stdout.write(`${line}\n`);

/** An integration of a receiver, such as `email` or `pagerduty`. */
interface Integration {
  readonly receiver: string;
  readonly type: string;
  readonly sendsResolved: boolean;
}

/** Notification requests of one integration type since Alertmanager started, summed over all receivers. */
interface RequestCounts {
  readonly accepted: number;
  readonly failed: number;
}

interface Alert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly endsAt: string;
}

interface ActiveAlert {
  readonly receivers: readonly { readonly name: string }[];
  readonly status: { readonly state: string };
}

/** Integrations are listed under keys such as `email_configs`. */
type ReceiverConfig = Readonly<{ name: string } & Record<string, unknown>>;
type IntegrationConfig = Readonly<{ send_resolved?: boolean }>;

const REQUEST_TIMEOUT_MS = 10_000;

class Alertmanager {
  readonly #url: string;
  readonly #headers: Readonly<Record<string, string>>;

  constructor(address: string) {
    const { authorization, url } = splitUrlCredentials(address);
    this.#url = url.replace(/\/+$/, '');
    this.#headers = authorization ? { authorization } : {};
  }

  async send(alert: Alert): Promise<void> {
    const body = JSON.stringify([alert]);
    await this.#request('/api/v2/alerts', { method: 'POST', body });
  }

  async find(label: string, value: string): Promise<ActiveAlert | undefined> {
    const filter = new URLSearchParams({ filter: `${label}="${value}"` });
    const [alert] = JSON.parse(await this.#request(`/api/v2/alerts?${filter}`)) as readonly ActiveAlert[];
    return alert;
  }

  async integrations(): Promise<readonly Integration[]> {
    const { config } = JSON.parse(await this.#request('/api/v2/status')) as { config: { original: string } };
    const { receivers } = parse(config.original) as { receivers: readonly ReceiverConfig[] };
    return receivers.flatMap(({ name: receiver, ...keys }) =>
      Object.entries(keys).flatMap(([key, configs]) => {
        const [, type] = /^(\w+)_configs$/.exec(key) ?? [];
        if (type === undefined || !Array.isArray(configs)) return [];
        return configs.map((config: IntegrationConfig) => ({
          receiver,
          type,
          sendsResolved: config.send_resolved === true,
        }));
      }),
    );
  }

  async requests(type: string): Promise<RequestCounts> {
    const metricsText = await this.#request('/metrics');
    const sum = (name: string) =>
      [...metricsText.matchAll(new RegExp(`^alertmanager_${name}\\{([^}]*)\\} (\\S+)$`, 'gm'))]
        .filter(([, labels = '']) => labels.includes(`integration="${type}"`))
        .reduce((total, [, , value]) => total + Number(value), 0);
    const failed = sum('notification_requests_failed_total');
    return { accepted: sum('notification_requests_total') - failed, failed };
  }

  async #request(path: string, init: RequestInit = {}): Promise<string> {
    const url = `${this.#url}${path}`;
    const headers = { ...this.#headers, 'content-type': 'application/json' };
    const response = await fetch(url, { ...init, headers, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) }).catch(
      (error: Error) => {
        throw new Error(`cannot connect to Alertmanager at ${this.#url}: ${describeError(error.cause ?? error)}`);
      },
    );
    const text = await response.text();
    if (response.ok) return text;
    throw new Error(`${url} returned HTTP ${response.status}; is it an Alertmanager? ${text.slice(0, 200)}`);
  }
}
