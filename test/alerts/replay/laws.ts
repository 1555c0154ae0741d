import { expect } from 'vitest';
import { faultsByName } from '../../../src/checks/index.ts';
import { scenarios } from '../../../src/demo/scenarios/index.ts';
import { expectations } from '../../support/scenarios/expectations.ts';
import { isMuted, type LabelSet } from '../shipped.ts';
import { isOfProof, proofs } from '../triggers.ts';
import { intendedDifferences } from './differences.ts';
import { expectedMessages, otherMessages, renderTexts } from './messages.ts';
import type { Outcome } from './outcomes.ts';
import { findWrongStarts } from './times.ts';

export function expectNoFault(outcome: Outcome): void {
  expect(outcome).toMatchObject({ alerts: [], releasedAlerts: [], findings: [] });
  const names = scenarios.map(({ name }) => name);
  expect(intendedDifferences.flatMap(([, own]) => own).filter((name) => !names.includes(name))).toEqual([]);
}

/** `CephOsdDown{member="langara",osd="5"}`. If the label `absent` of a rule is empty, ALERTS has its template. */
function describeAlert({ alertname, cluster: _, explained: __, ...labels }: LabelSet): string {
  const set = Object.entries(labels).filter(([, value]) => !value.includes('{{'));
  return `${alertname}{${set.map(([name, value]) => `${name}="${value}"`)}}`;
}

function expectReleasedAlerts(name: string, { alerts, releasedAlerts }: Outcome): void {
  const now = alerts.filter(({ alertname }) => alertname !== 'Outage').map(describeAlert);
  const before = releasedAlerts.map(describeAlert);
  const differences = [
    ...now.filter((alert) => !before.includes(alert)).map((alert) => `new ${alert}`),
    ...before.filter((alert) => !now.includes(alert)).map((alert) => `gone ${alert}`),
  ];
  const rows = intendedDifferences.filter(([, names]) => names.includes(name));
  expect(differences.filter((text) => !rows.some(([pattern]) => pattern.test(text)))).toEqual([]);
  expect(rows.filter(([pattern]) => !differences.some((text) => pattern.test(text)))).toEqual([]);
}

/** The names of the alerts that the shipped routes send. */
function listSent({ alerts }: Outcome): readonly string[] {
  const routed = alerts.filter(({ explained, severity }) => !explained && severity !== 'none');
  const sent = routed.filter((alert) => !alerts.some((other) => isMuted(alert, other)));
  return [...new Set(sent.map(({ alertname = '' }) => alertname))].toSorted();
}

export function expectAlerts(name: string, outcome: Outcome): void {
  const { alerts, despiteAcceptance, recording } = outcome;
  const [main] = expectations[name] ?? [];
  expectReleasedAlerts(name, outcome);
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
