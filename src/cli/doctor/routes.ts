import { parse } from 'yaml';
import { type Config, clusterLabelOf } from '../../config/schema.ts';
import type { AlertmanagerLink } from '../../delivery/alertmanager.ts';
import { ownLabel } from '../../rules/faults.ts';
import { type Destination, listDestinations } from '../alerts/destinations.ts';
import { ADDITIONS_FILE } from '../configure/additions.ts';
import { listIntegrations } from '../rehearse/integrations.ts';
import type { Report } from './report.ts';

/** Empty if Alertmanager doesn't answer. */
export async function findRouteProblems(config: Config, link: AlertmanagerLink | undefined): Promise<Report['rules']> {
  const status = await link?.readStatus().catch(() => undefined);
  return status ? listRouteProblems(JSON.parse(status).config.original, clusterLabelOf(config)) : [];
}

/**
 * Follows the routes with an outage, and with the alerts that are not meant for people.
 * @param config the configuration as Alertmanager reports it
 */
export function listRouteProblems(config: string, cluster: string): Report['rules'] {
  const { route } = parse(config) ?? {};
  if (!route) return [];
  const sending = new Set(listIntegrations(config, false).map(({ receiver }) => receiver));
  const follow = (labels: Readonly<Record<string, string>>, severities = ['critical', 'warning']) =>
    severities
      .flatMap((severity) =>
        listDestinations(route, { ...ownLabel, cluster, component: 'rackwatch', severity, ...labels }),
      )
      .filter(({ receiver }) => sending.has(receiver));
  const receiversOf = (destinations: readonly Destination[]) => [
    ...new Set(destinations.map(({ receiver }) => receiver)),
  ];
  const ofOutage = follow({ alertname: 'Outage', outage: 'any' });
  // A receiver that only gets Watchdog is a heartbeat.
  const people = receiversOf([...ofOutage, ...follow({ alertname: 'Any' })]);
  const withoutSeverity = ['Watchdog', 'Any'].flatMap((alertname) => follow({ alertname }, ['none']));
  const flooded = receiversOf(withoutSeverity).filter((receiver) => people.includes(receiver));
  const mixing = receiversOf(
    ofOutage.filter(({ group_by }) => !group_by.includes('outage') && !group_by.includes('...')),
  );
  return [
    ...flooded.map((receiver) => ({
      problem: `Alertmanager sends alerts with severity="none", such as Watchdog, which always fires, to ${receiver}`,
      remedy: `Add the routes of ${ADDITIONS_FILE}, from rackwatch configure --for existing`,
    })),
    // That route belongs below the routes that `Outage` takes, so that a route for a project keeps all that it gets.
    ...mixing.map((receiver) => ({
      problem: `Outages share a group in the route to ${receiver}, so a second one is late, or joins the incident of the first`,
      remedy:
        'Give that route a child with matchers: [alertname="Outage"], group_by: [cluster, alertname, outage], group_wait: 10s and group_interval: 1m',
    })),
  ];
}
