import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { expectations, isOutage } from '../../support/scenarios/expectations.ts';
import type { LabelSet } from '../shipped.ts';
import { isOfProof, proofs } from '../triggers.ts';
import { expectedMessages, otherMessages } from './messages.ts';
import type { Outcome } from './outcomes.ts';

export function expectNoFault(outcome: Outcome): void {
  expect(outcome).toMatchObject({ alerts: [], findings: [] });
}

/** `CephOsdDown{member="langara",osd="5"}` */
function describeAlert({ alertname, ...labels }: LabelSet): string {
  const set = Object.entries(labels).filter(([, value]) => value !== '');
  return `${alertname}{${set.map(([name, value]) => `${name}="${value}"`).toSorted()}}`;
}

/** The demo has new ports and certificates in each run. */
const RANDOM_VALUES = /(?<=127\.0\.0\.1:|fingerprint=")\w+/g;

/** Names and labels of alerts are released, so review each line that `--update` changes. */
async function expectStoredAlerts(name: string, { alerts }: Outcome): Promise<void> {
  const lines = alerts.map((alert) => `${describeAlert(alert).replaceAll(RANDOM_VALUES, '*')}\n`);
  const file = fileURLToPath(new URL(`golden/${name}.txt`, import.meta.url));
  await expect(lines.sort().join('')).toMatchFileSnapshot(file);
}

function expectNoFalseOutage(name: string, { scrapes }: Outcome): void {
  if (isOutage({ name })) return;
  const outages = scrapes.flatMap((text) => text.match(/^rackwatch_outage_info.*/m) ?? []);
  expect(outages, 'outages').toEqual([]);
}

/** The names of the alerts that notify once their delays are over. */
function listSent({ alerts }: Outcome): readonly string[] {
  const sent = alerts.filter(({ explained, severity }) => !explained && severity !== 'none');
  return [...new Set(sent.map(({ alertname = '' }) => alertname))].toSorted();
}

export async function expectAlerts(name: string, outcome: Outcome): Promise<void> {
  const { alerts, despiteAcceptance, texts } = outcome;
  const [main] = expectations[name] ?? [];
  await expectStoredAlerts(name, outcome);
  expectNoFalseOutage(name, outcome);
  const hasOutage = alerts.some(({ alertname }) => alertname === 'Outage');
  expect(listSent(outcome), 'sent').toEqual(otherMessages[name] ?? [hasOutage ? 'Outage' : main]);
  expect(alerts.map(({ alertname }) => alertname)).toContain(main);
  const triggered = proofs.filter(({ fault }) => fault === name);
  expect(triggered.filter((proof) => !alerts.some((alert) => isOfProof(proof, alert)))).toEqual([]);
  expect(despiteAcceptance.filter(({ severity }) => severity !== 'none').map(describeAlert), 'accepted').toEqual([]);
  // Each other scenario has a fault that explains its failed probes.
  expect(alerts.some(({ alertname }) => alertname === 'ProbeFailing')).toBe(name === 'large-packets-lost');
  expect(JSON.stringify([...texts])).not.toMatch(/\b(undefined|NaN|Infinity)\b|\[object|\{\{/);
  const message = expectedMessages[name];
  if (message) expect(texts.get(main ?? '')?.description).toMatch(message);
}
