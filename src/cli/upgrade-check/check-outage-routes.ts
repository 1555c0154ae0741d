import { parse } from 'yaml';
import { enumerate } from '../../checks/framework/finding.ts';
import { ownLabel } from '../configure/additions.ts';
import { listIntegrations } from '../rehearse/integrations.ts';
import { type Change, mergeAdditions } from './check-alertmanager.ts';
import { type Destination, listDestinations } from './destinations.ts';

const ownGroup = [
  '- matchers: [alertname="Outage"]',
  '  group_by: [cluster, alertname, outage]',
  '  group_wait: 10s',
  '  group_interval: 1m # also repeat the time intervals of the route above, if it has any',
];

/**
 * Follows the routes with an outage, and with the alerts that are not meant for people.
 * @param config the configuration as Alertmanager reports it
 */
export function checkOutageRoutes(config: string, cluster: string): readonly Change[] {
  const { route } = parse(config);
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
  const owners = new Set(receiversOf(ofOutage).map(ownerOf));
  const repeating = receiversOf(follow({ alertname: 'Any', explained: 'true' })).filter((receiver) =>
    owners.has(ownerOf(receiver)),
  );
  // A receiver that only gets Watchdog is a heartbeat.
  const people = receiversOf([...ofOutage, ...follow({ alertname: 'Any' })]);
  const flooded = receiversOf(['Watchdog', 'Any'].flatMap((alertname) => follow({ alertname }, ['none']))).filter(
    (receiver) => people.includes(receiver),
  );
  const mixing = receiversOf(
    ofOutage.filter(({ group_by }) => !group_by.includes('outage') && !group_by.includes('...')),
  );
  return [
    ...describeUnwanted(flooded, 'alerts with severity="none", such as Watchdog, which always fires, are sent'),
    ...describeUnwanted(repeating, 'an outage is sent as Outage, and again as each of its alerts,'),
    // These lines belong below the routes that `Outage` takes, so that a route for a project keeps all that it gets.
    ...mixing.map((receiver) => ({
      location: `alertmanager.yml: route to ${receiver}: in its routes, after those with another receiver and before the rest`,
      reason: 'outages share a group, so a second one is late, or joins the incident of the first',
      suggestedLines: ownGroup,
    })),
  ];
}

function describeUnwanted(receivers: readonly string[], what: string): readonly Change[] {
  if (receivers.length === 0) return [];
  const reason = `${what} to ${enumerate(receivers)}`;
  return [{ location: 'alertmanager.yml: route', reason, suggestedLines: [mergeAdditions('routes')] }];
}

/** `configure` gives each entry of `notify` one receiver per severity. */
const ownerOf = (receiver: string): string => receiver.replace(/(-critical|-warning)+$/, '');
