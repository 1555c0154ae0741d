import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import { faultsByName } from '../../../src/checks/index.ts';
import { expectations, isOutage } from '../../support/scenarios/expectations.ts';
import { isMuted, type LabelSet } from '../shipped.ts';
import { isOfProof, proofs } from '../triggers.ts';
import { expectedMessages, otherMessages, renderTexts } from './messages.ts';
import type { Outcome } from './outcomes.ts';
import { findWrongStarts } from './times.ts';

export function expectNoFault(outcome: Outcome): void {
  expect(outcome).toMatchObject({ alerts: [], findings: [] });
}

/** `CephOsdDown{member="langara",osd="5"}`. If the label `absent` of a rule is empty, ALERTS has its template. */
function describeAlert({ alertname, cluster: _, ...labels }: LabelSet): string {
  const set = Object.entries(labels).filter(([, value]) => !value.includes('{{'));
  return `${alertname}{${set.map(([name, value]) => `${name}="${value}"`)}}`;
}

/** The demo has new ports and certificates in each run. */
const RANDOM_VALUES = /(?<=127\.0\.0\.1:|fingerprint=")\w+/g;

/** Names and labels of alerts are released, so review each line that `--update` changes. */
async function expectStoredAlerts(name: string, { alerts }: Outcome): Promise<void> {
  const lines = alerts.map((alert) => `${describeAlert(alert).replaceAll(RANDOM_VALUES, '*')}\n`);
  const file = fileURLToPath(new URL(`golden/${name}.txt`, import.meta.url));
  await expect(lines.sort().join('')).toMatchFileSnapshot(file);
}

function expectNoFalseOutage(name: string, { recording }: Outcome): void {
  if (isOutage({ name })) return;
  const outages = recording.scrapes.flatMap(({ text }) => text.match(/^rackwatch_outage_info.*/m) ?? []);
  expect(outages, 'outages').toEqual([]);
}

/** The names of the alerts that the shipped routes send. */
function listSent({ alerts }: Outcome): readonly string[] {
  const routed = alerts.filter(({ explained, severity }) => !explained && severity !== 'none');
  const sent = routed.filter((alert) => !alerts.some((other) => isMuted(alert, other)));
  return [...new Set(sent.map(({ alertname = '' }) => alertname))].toSorted();
}

export async function expectAlerts(name: string, outcome: Outcome): Promise<void> {
  const { alerts, despiteAcceptance, recording } = outcome;
  const [main] = expectations[name] ?? [];
  await expectStoredAlerts(name, outcome);
  expectNoFalseOutage(name, outcome);
  const texts = renderTexts(alerts, recording);
  const hasOutage = alerts.some(({ alertname }) => alertname === 'Outage');
  expect(listSent(outcome), 'sent').toEqual(otherMessages[name] ?? [hasOutage ? 'Outage' : main]);
  expect(alerts.map(({ alertname }) => alertname)).toContain(main);
  const triggered = proofs.filter(({ fault }) => fault === name);
  expect(triggered.filter((proof) => !alerts.some((alert) => isOfProof(proof, alert)))).toEqual([]);
  const withCheck = despiteAcceptance.filter(
    ({ alertname = '', severity }) => severity !== 'none' && faultsByName.get(alertname)?.check,
  );
  expect(withCheck.map(describeAlert), 'after the acceptance').toEqual([]);
  expect(findWrongStarts(outcome)).toEqual([]);
  // Each other scenario has a fault that explains its failed probes.
  expect(alerts.some(({ alertname }) => alertname === 'ProbeFailing')).toBe(name === 'large-packets-lost');
  expect(JSON.stringify([...texts])).not.toMatch(/<error |<no value>|<empty |\{\{|%!|\bNaN\b/);
  const message = expectedMessages[name];
  if (message) expect(texts.get(main ?? '')?.['description']).toMatch(message);
}
