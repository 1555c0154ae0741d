import { affectsState, type DatedFinding } from '../../../checks/framework/finding.ts';
import { groupIncidents, type Incident, isOutageIncident, listIncidents } from '../../incidents/incidents.ts';
import type { Availability } from '../../incidents/states/availability.ts';

/* An acceptance takes a fault out of the state and the notifications. It changes nothing for clients or the history. */

const isFault = ({ state }: DatedFinding): boolean => state !== 'info';

const isAcceptedFault = (finding: DatedFinding): boolean => isFault(finding) && !affectsState(finding);

/** Planned work or a maintenance lowers the state of an incident, but its instances and services are still down. */
const hasStopped = ({ losses }: Incident): boolean => losses.some(({ condition }) => condition === 'planned');

/** @param active the incidents of the findings that affect the state */
export function addAcceptedIncidents(
  active: readonly Incident[],
  findings: readonly DatedFinding[],
  availability: readonly Availability[],
): { readonly allIncidents: readonly Incident[]; readonly acceptedOutages: readonly Incident[] } {
  if (!findings.some(isAcceptedFault)) return { allIncidents: active, acceptedOutages: [] };
  const accepted = listIncidents(findings, availability, isAcceptedFault);
  return {
    allIncidents: listIncidents(findings, availability, isFault),
    acceptedOutages: groupIncidents(accepted.filter((incident) => isOutageIncident(incident) || hasStopped(incident))),
  };
}
