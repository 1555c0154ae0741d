import { parse } from 'yaml';
import { mayBeExplained } from '../../checks/alert-series.ts';
import { faults } from '../../checks/index.ts';
import { ownLabel } from '../configure/additions.ts';
import { listIntegrations } from '../rehearse/integrations.ts';
import type { Change } from './check-alertmanager.ts';
import { listDestinations } from './destinations.ts';

type Labels = Readonly<Record<string, string>>;

const outageRoute = [
  '- matchers: [alertname="Outage"]',
  '  group_by: [cluster, alertname, outage]',
  '  group_wait: 10s',
  '  group_interval: 1m',
];

/**
 * The routes that make an outage one message. No receiver may lose an alert to an outage that it does not get.
 * @param config the configuration as Alertmanager reports it
 */
export function checkOutageRoutes(config: string, cluster: string): readonly Change[] {
  const { route } = parse(config);
  const sending = new Set(listIntegrations(config, false).map(({ receiver }) => receiver));
  const follow = (labels: Labels) =>
    listDestinations(route, { ...ownLabel, cluster, ...labels }).filter(({ receiver }) => sending.has(receiver));
  const followOutage = (severity: string) =>
    follow({ alertname: 'Outage', component: 'rackwatch', outage: 'any', severity });
  const alerts = faults
    .filter(mayBeExplained)
    .map(({ alert: { component, severity }, name }) => ({ alertname: name, component, severity }));
  const ofCritical = followOutage('critical');
  const told = new Set(receiversOf(ofCritical).map(ownerOf));
  const omitted = receiversOf(alerts.flatMap(follow)).filter((name) => !told.has(ownerOf(name)));
  const mixed = [...ofCritical, ...followOutage('warning')].filter(
    ({ group_by }) => !group_by.includes('outage') && !group_by.includes('...'),
  );
  const isRepeated = alerts.some((labels) => follow({ ...labels, explained: 'true' }).length > 0);
  return [...omitted.map(addReceiver), ...receiversOf(mixed).map(addGroup), ...(isRepeated ? [dropExplained] : [])];
}

const receiversOf = (destinations: readonly { readonly receiver: string }[]): readonly string[] => [
  ...new Set(destinations.map(({ receiver }) => receiver)),
];

/** `configure` gives each entry of `notify` one receiver per severity. */
const ownerOf = (receiver: string): string => receiver.replace(/(-critical|-warning)+$/, '');

const addReceiver = (receiver: string): Change => ({
  location: 'alertmanager.yml: route.routes, before the routes of rackwatch',
  reason: `${receiver} gets alerts that a critical Outage stands for, but not the Outage`,
  suggestedLines: [
    '- matchers: [alertname="Outage", severity="critical"]',
    ...outageRoute.slice(1),
    `  receiver: ${JSON.stringify(receiver)}`,
    '  continue: true',
  ],
});

const addGroup = (receiver: string): Change => ({
  location: `alertmanager.yml: route to ${receiver}: first in its routes, with its time intervals`,
  reason: 'outages share a group, so a second one is late, or joins the incident of the first',
  suggestedLines: outageRoute,
});

const dropExplained: Change = {
  location: 'alertmanager.yml: route.routes, as the first route',
  reason: 'alerts that an Outage reports are sent too',
  suggestedLines: ['- matchers: [explained="true"]', '  receiver: nobody # a receiver that has only a name'],
};
