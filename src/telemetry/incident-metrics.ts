import { type Emit, gauge } from '../engine/metric.ts';
import type { Incident } from '../verdict/incidents/incidents.ts';
import type { Verdict } from '../verdict/incidents/verdict.ts';
import { stableTitleOf } from '../verdict/text/outage-texts.ts';

/* The cards of the web UI with their order, so that a dashboard does not have to decide again which fault is worst. */

export const incidentMetrics = {
  startTime: gauge('rackwatch_incident_since_timestamp_seconds', {
    help: 'Start of each incident in the web UI, with its state: broken, degraded, unknown, maintenance or accepted.',
    labels: ['incident', 'state', 'title'],
  }),
  rank: gauge('rackwatch_finding_incident_rank', {
    help: 'Position in the web UI of the incident to which a finding belongs, from 1 for the one in the headline.',
    labels: ['check', 'thing', 'incident'],
  }),
};

function stateOf({ acceptedUntilMs, isMaintenance, state }: Incident): string {
  if (acceptedUntilMs !== undefined) return 'accepted';
  return isMaintenance ? 'maintenance' : state;
}

export function emitIncidents(emit: Emit, { acceptedOutages, groups }: Verdict): void {
  for (const [index, card] of [...groups, ...acceptedOutages].entries()) {
    const findings = card.findings.filter(({ awaitsFirstRead }) => !awaitsFirstRead);
    if (findings.length === 0) continue;
    const incident = `${card.cause.check} ${card.cause.thing}`;
    const labels = { incident, state: stateOf(card), title: stableTitleOf(card) };
    emit(incidentMetrics.startTime, labels, Math.round(card.sinceMs / 1000));
    for (const { check, thing } of findings) emit(incidentMetrics.rank, { check, thing, incident }, index + 1);
  }
}
