import { parse } from 'yaml';
import { plainText } from '../../engine/plain-text.ts';
import { durationMsOf } from '../../engine/units.ts';
import { weekAt } from '../../report/weeks.ts';
import { type Destination, listDestinations } from '../alerts/destinations.ts';
import { type Integration, listIntegrations } from '../rehearse/integrations.ts';
import { ACTIVE_DAYS, reportLabels } from './alert.ts';

const pagerTypes = ['pagerduty', 'pushover', 'opsgenie', 'victorops', 'incidentio'];

export const ROUTE_REMEDY = 'run rackwatch configure, and take over its routes for WeeklyReport if you have your own';

/**
 * Why the report must not be posted. A route that was not made for it would treat it as a fault.
 * @param config the configuration as Alertmanager reports it
 */
export function findRouteProblem(config: string, cluster: string): string | undefined {
  const { route } = parse(config);
  const integrations = listIntegrations(config, false);
  const problems = listDestinations(route, reportLabels(cluster, weekAt(Date.now()).id)).flatMap((destination) =>
    integrations
      .filter(({ receiver }) => receiver === destination.receiver)
      .map((integration) => findProblem(destination, integration)),
  );
  return problems.length === 0 ? 'Alertmanager routes it to no receiver' : problems.find(Boolean);
}

function findProblem(
  { group_by, receiver, repeat_interval }: Destination,
  { sendsResolved, type }: Integration,
): string | undefined {
  const start = `Alertmanager routes it to ${plainText(receiver)}`;
  if (pagerTypes.includes(type)) return `${start}, which is a pager`;
  if (sendsResolved) return `${start}, which has send_resolved`;
  if (!group_by.includes('cluster') || !group_by.includes('week')) return `${start} without group_by: [cluster, week]`;
  return durationMsOf(repeat_interval) < durationMsOf(`${ACTIVE_DAYS}d`)
    ? `${start}, and repeats it every ${repeat_interval}`
    : undefined;
}
