import { parse } from 'yaml';
import { plainText } from '../../engine/plain-text.ts';
import { weekAt } from '../../report/weeks.ts';
import { type Integration, listIntegrations, toMs } from '../rehearse/integrations.ts';
import { matchesRoute } from '../upgrade-check/check-alertmanager.ts';
import { ACTIVE_DAYS, reportLabels } from './alert.ts';

interface Route {
  readonly receiver?: string;
  readonly continue?: boolean;
  readonly group_by?: readonly string[];
  readonly repeat_interval?: string;
  readonly routes?: readonly Route[];
}

type Destination = Required<Pick<Route, 'receiver' | 'group_by' | 'repeat_interval'>>;

const pagerTypes = ['pagerduty', 'pushover', 'opsgenie', 'victorops', 'incidentio'];

export const ROUTE_REMEDY = 'run rackwatch configure, take over its routes for WeeklyReport, and reload Alertmanager';

/** The routes at which an alert ends, with the values that they inherit. */
function follow(route: Route, parent: Destination, labels: Readonly<Record<string, string>>): readonly Destination[] {
  const own = { ...parent, ...route };
  const matching = (route.routes ?? []).filter((child) => matchesRoute(child, labels));
  const taken = matching.filter((_, index) => matching.slice(0, index).every((earlier) => earlier.continue));
  return taken.length > 0 ? taken.flatMap((child) => follow(child, own, labels)) : [own];
}

/**
 * Why the report must not be posted. A route that was not made for it would treat it as a fault.
 * @param config the configuration as Alertmanager reports it
 */
export function findRouteProblem(config: string, cluster: string): string | undefined {
  const { route } = parse(config) as { readonly route: Route };
  const integrations = listIntegrations(config, false);
  const defaults = { receiver: '', group_by: [], repeat_interval: '4h' };
  const problems = follow(route, defaults, reportLabels(cluster, weekAt(Date.now()).id)).flatMap((destination) =>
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
  return toMs(repeat_interval) < toMs(`${ACTIVE_DAYS}d`)
    ? `${start}, and repeats it every ${repeat_interval}`
    : undefined;
}
