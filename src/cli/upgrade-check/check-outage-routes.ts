import { parse } from 'yaml';
import { ownLabel } from '../configure/additions.ts';
import { listIntegrations } from '../rehearse/integrations.ts';
import type { Change } from './check-alertmanager.ts';
import { listDestinations } from './destinations.ts';

const ownGroup = [
  '- matchers: [alertname="Outage"]',
  '  group_by: [cluster, alertname, outage]',
  '  group_wait: 10s',
  '  group_interval: 1m # also repeat the time intervals of the route above, if it has any',
];

const dropExplained = ['- matchers: [explained="true"]', '  receiver: nobody # a receiver that has only a name'];

/**
 * The lines that make an outage one message. They belong below the routes that `Outage` takes, so that a route for a
 * project or for the name of an alert keeps all that it gets.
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
  const outage = { alertname: 'Outage', outage: 'any' };
  const told = follow(outage, ['critical']).map(({ receiver }) => ownerOf(receiver));
  const mixing = follow(outage)
    .filter(({ group_by }) => !group_by.includes('outage') && !group_by.includes('...'))
    .map(({ receiver }) => receiver);
  const repeating = follow({ alertname: 'Any', explained: 'true' })
    .map(({ receiver }) => receiver)
    .filter((receiver) => told.includes(ownerOf(receiver)));
  return [...new Set([...mixing, ...repeating])].map((receiver) => ({
    location: `alertmanager.yml: route to ${receiver}: in its routes, after those with another receiver and before the rest`,
    reason: repeating.includes(receiver)
      ? 'an outage is sent as Outage, and again as each of its alerts'
      : 'outages share a group, so a second one is late, or joins the incident of the first',
    suggestedLines: [
      ...(repeating.includes(receiver) ? dropExplained : []),
      ...(mixing.includes(receiver) ? ownGroup : []),
    ],
  }));
}

/** `configure` gives each entry of `notify` one receiver per severity. */
const ownerOf = (receiver: string): string => receiver.replace(/(-critical|-warning)+$/, '');
